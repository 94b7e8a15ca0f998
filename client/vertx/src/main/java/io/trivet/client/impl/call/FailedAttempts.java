package io.trivet.client.impl.call;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import javax.net.ssl.SSLException;

/** Remembers which nodes a call has tried and why each failed. */
public final class FailedAttempts {
    private static final String NO_CONNECTION = "no connection in time";
    private final Map<RemoteNode, String> reasons = new LinkedHashMap<>();
    private Problem answer;

    /** Uses the innermost cause, because only that explains a failed TLS handshake. */
    public static Problem unreachable(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; depth < 10 && cause.getCause() != null; depth++) {
            cause = cause.getCause();
        }
        if (cause instanceof NotSslRecordException) {
            // Netty's message is a hex dump of the response.
            return Problem.local(
                    Problem.UNREACHABLE, "TLS failed: the port does not use TLS; its URL may need http://");
        }
        if (cause instanceof CertPathBuilderException) {
            return Problem.local(
                    Problem.UNREACHABLE, "TLS failed: an unknown authority has signed the certificate; check 'caPath'");
        }
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return Problem.local(Problem.UNREACHABLE, failure instanceof SSLException ? "TLS failed: " + text : text);
    }

    public void add(RemoteNode node, Problem problem) {
        reasons.put(node, problem.detail());
        if (!problem.type().equals(Problem.UNREACHABLE)) {
            answer = problem;
        }
    }

    public void addSilence(RemoteNode node, boolean sent) {
        if (reasons.getOrDefault(node, NO_CONNECTION).equals(NO_CONNECTION)) {
            reasons.put(node, sent ? "no response" : NO_CONNECTION);
        }
    }

    /** Notes a problem without marking its node as failed. */
    void setProblem(Problem problem) {
        answer = problem;
    }

    public Set<RemoteNode> nodes() {
        return reasons.keySet();
    }

    /** Returns the last answer of any node, with the reason of each node in its text. */
    public Problem summary() {
        if (reasons.isEmpty()) {
            return answer != null
                    ? answer
                    : Problem.local(Problem.UNREACHABLE, "The timeout passed before the request was sent.");
        }
        if (answer != null && answer.type().equals("site-behind")) {
            // This reason concerns the whole site, so a list of nodes would only repeat it.
            return answer;
        }
        StringJoiner text = new StringJoiner(", ", "No node completed the call within its timeout. Tried ", ".");
        reasons.forEach((node, reason) -> text.add(node.url() + " (" + reason + ")"));
        return answer == null
                ? Problem.local(Problem.UNREACHABLE, text.toString())
                : answer.withDetail(text.toString());
    }
}
