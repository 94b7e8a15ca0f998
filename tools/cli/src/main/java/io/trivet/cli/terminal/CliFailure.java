package io.trivet.cli.terminal;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import java.util.Map;

/** Ends a command with a message and an exit code. Scripts depend on the codes, so never change them. */
public final class CliFailure extends RuntimeException {
    public static final int DRY_RUN = 0;
    public static final int LOCAL = 1;
    public static final int USAGE = 2;
    public static final int NOT_FOUND = 3;
    public static final int CONDITION_FAILED = 4;
    public static final int NOT_DONE = 5;
    public static final int UNKNOWN = 6;
    public static final int LOCK_LOST = 7;
    public static final int NOT_READY = 8;
    public static final int VALUES_LOST = 9;
    public static final int DIFFERS = 10;
    public static final int CANNOT_RUN = 127;
    public static final int CLOSED_PIPE = 141;

    private static final Map<String, String> CLIENT_OPTIONS = Map.ofEntries(
            Map.entry("addresses", "--url (TRIVET_URL)"),
            Map.entry("loadBalancer", "--load-balancer"),
            Map.entry("token", "--token-file (TRIVET_TOKEN)"),
            Map.entry("tokenFile", "--token-file (TRIVET_TOKEN_FILE)"),
            Map.entry("caPath", "--cacert (TRIVET_CACERT)"),
            Map.entry("certPath", "--cert (TRIVET_CERT)"),
            Map.entry("keyPath", "--key (TRIVET_KEY)"),
            Map.entry("timeout", "--timeout"),
            Map.entry("ifMatch", "--if-match"),
            Map.entry("contentType", "--content-type"),
            Map.entry("lease", "--lease"),
            Map.entry("permits", "--permits"),
            Map.entry("prefix", "--prefix"));

    private final int exitCode;

    public CliFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public static CliFailure usage(String message) {
        return new CliFailure(USAGE, message);
    }

    public static CliFailure of(TrivetException failure) {
        if (failure instanceof OutcomeUnknownException unknown) {
            String retry = unknown.idempotencyKey()
                    .map(key -> " To retry safely, add: --idempotency-key " + key)
                    .orElse("");
            return new CliFailure(UNKNOWN, failure.getMessage() + retry);
        }
        int code = switch (failure.type()) {
            case "no-such-key", "no-such-worker" -> NOT_FOUND;
            case "precondition-failed", "lock-timeout", "limit-exceeded" -> CONDITION_FAILED;
            case "malformed-content" -> USAGE;
            default -> NOT_DONE;
        };
        // A 401 with a subject is about a valid token that matches no user, so another sign-in would not help.
        boolean needsToken = failure.status() == 401 && !failure.problem().containsKey("subject");
        String hint = needsToken ? " Set TRIVET_TOKEN to a valid token, or use --token-file." : "";
        if (needsToken && failure.problem().containsKey("sign_in")) {
            hint += " Without such a token, run 'trivet login'.";
        }
        if (failure.getMessage().contains("Use https://")) {
            hint = " Add --url https://HOST:PORT --cacert FILE --token-file FILE."
                    + " The directory of a local cluster has these files as certs/ca.crt and token."
                    + " The directory of 'trivet init' has ca.crt and admin.token, and each host /etc/trivet/ca.crt.";
        }
        String message =
                failure.type().equals("unreachable") ? withOwnOptions(failure.getMessage()) : failure.getMessage();
        return new CliFailure(code, message + hint);
    }

    public static CliFailure ofClientOption(IllegalArgumentException invalid) {
        return usage(withOwnOptions(String.valueOf(invalid.getMessage())));
    }

    /** Replaces the Java client's names of options with the names on the command line. */
    private static String withOwnOptions(String clientMessage) {
        String message = clientMessage;
        for (Map.Entry<String, String> option : CLIENT_OPTIONS.entrySet()) {
            message = message.replace("'" + option.getKey() + "'", option.getValue());
        }
        return message;
    }

    public int exitCode() {
        return exitCode;
    }
}
