package io.trivet.operator.manifest;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersJson;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.CertificateTexts;
import io.trivet.certs.CertsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Computes a cluster's Secrets from those that exist. It keeps every password and token, and adds what is missing. */
public final class ClusterSecrets {
    /** An application cannot follow a new token by itself, so only a person replaces one. */
    private static final Instant TOKEN_EXPIRY = Instant.parse("2100-01-01T00:00:00Z");

    private static final Duration AUTHORITY_WARNING = Duration.ofDays(365);
    private static final String USERS_FILE = "users.json";
    private static final String REPLACE_AUTHORITY = "replace the authority as docs/how-to/kubernetes.md describes.";

    /** The names of the operator's own users end with these words. */
    private static final List<Map.Entry<String, UserRole>> LOGINS = List.of(
            Map.entry("admin", UserRole.OPERATOR),
            Map.entry("client", UserRole.CLIENT),
            Map.entry("monitoring", UserRole.VIEWER),
            Map.entry("backup", UserRole.BACKUP));

    private final DesiredCluster cluster;
    private final Function<String, Map<String, String>> stored;
    private final List<Secret> changed = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** @param stored returns the content of a Secret, which is empty if the Secret does not exist */
    public ClusterSecrets(DesiredCluster cluster, Function<String, Map<String, String>> stored, Instant now) {
        this.cluster = cluster;
        this.stored = stored;
        Map<String, String> certificate = cluster.has("/certificateSecret") ? usersCertificate() : ownCertificate(now);
        if (cluster.has("/postgres/sidecar")
                && stored.apply(cluster.nameOf("postgres")).isEmpty()) {
            put("postgres", Map.of("password", StoredToken.randomToken()));
        }
        Optional<String> authority = Optional.ofNullable(certificate.get("ca.crt"));
        List<UserEntry> users = LOGINS.stream()
                .map(own -> login(own.getKey(), own.getValue(), authority))
                .toList();
        put("logins", Map.of(USERS_FILE, UsersJson.format(withFurtherUsers(users))));
        // Otherwise only the first backup would reveal this, hours later.
        cluster.text("/backup/secret")
                .filter(name -> stored.apply(name).isEmpty())
                .ifPresent(name -> problems.add("Backups will fail, because the Secret " + name
                        + " is missing or empty. Store the credentials in it."));
    }

    public static boolean isOwnLogin(DesiredCluster cluster, String user) {
        return LOGINS.stream().anyMatch(own -> cluster.nameOf(own.getKey()).equals(user));
    }

    /** The Secrets to create or replace. Each depends only on earlier ones, so the caller may stop at any point. */
    public List<Secret> changed() {
        return changed;
    }

    public List<String> problems() {
        return problems;
    }

    private Map<String, String> usersCertificate() {
        Map<String, String> files = stored.apply(cluster.certificateSecret());
        if (!files.keySet().containsAll(List.of("ca.crt", "tls.crt", "tls.key"))) {
            problems.add("Nodes cannot start, because the Secret " + cluster.certificateSecret()
                    + " from spec.certificateSecret is missing or lacks ca.crt, tls.crt or tls.key.");
        }
        return files;
    }

    private Map<String, String> ownCertificate(Instant now) {
        String name = cluster.nameOf("authority");
        Map<String, String> current = stored.apply(cluster.certificateSecret());
        Map<String, String> authority = stored.apply(name);
        if (authority.isEmpty() && !current.isEmpty()) {
            // A new authority would lock out all clients and split the cluster.
            problems.add("The certificate cannot be renewed, because the Secret " + name
                    + " is missing. Restore it, or " + REPLACE_AUTHORITY);
            return current;
        }
        if (authority.isEmpty()) {
            authority = put("authority", CertificateTexts.createAuthority());
        }
        List<String> hosts = new ArrayList<>(cluster.hosts());
        hosts.addAll(List.of("127.0.0.1", cluster.domain(), "*." + cluster.domain()));
        try {
            Instant expiry = CertificateTexts.expiryOfAuthority(authority);
            if (expiry.isBefore(now.plus(AUTHORITY_WARNING))) {
                problems.add("The Secret " + name + " expires at " + expiry + ". Before then, " + REPLACE_AUTHORITY);
            }
            CertificateProfile profile = new CertificateProfile(CertificateProfile.Type.NODE, cluster.name(), hosts);
            return put("certs", CertificateTexts.renewIfDue(authority, profile, current, now));
        } catch (CertsException invalid) {
            problems.add("The certificate cannot be renewed, because the Secret " + name + " or "
                    + cluster.certificateSecret() + " is damaged: " + invalid.getMessage());
            return current;
        }
    }

    /** The user has the name of its Secret, which has all that a program needs to connect. */
    private UserEntry login(String suffix, UserRole role, Optional<String> authority) {
        String name = cluster.nameOf(suffix);
        Map<String, String> content = new HashMap<>(stored.apply(name));
        content.computeIfAbsent("token", key -> StoredToken.randomToken());
        content.put("url", cluster.scheme() + "://" + cluster.name() + "." + cluster.namespace() + ".svc:8000");
        authority.ifPresent(certificate -> content.put("ca.crt", certificate));
        put(suffix, content);
        Optional<List<String>> keys = role == UserRole.CLIENT ? Optional.of(List.of("")) : Optional.empty();
        StoredToken token = StoredToken.of(content.get("token").strip(), TOKEN_EXPIRY);
        // A cluster stores users only if it has an emergency operator.
        boolean emergency = role == UserRole.OPERATOR;
        return new UserEntry(
                User.of(name, role, keys, keys), List.of(token), Optional.empty(), OidcNames.NONE, emergency);
    }

    private UserDirectory withFurtherUsers(List<UserEntry> own) {
        Optional<String> secret = cluster.text("/http/usersSecret");
        try {
            return join(own, secret.map(this::usersIn).orElse(List.of()));
        } catch (IllegalArgumentException invalid) {
            problems.add("The users in the Secret " + secret.orElse("") + " were not changed: " + invalid.getMessage());
            String logins = cluster.nameOf("logins");
            List<UserEntry> previous = stored.apply(logins).isEmpty() ? List.of() : usersIn(logins);
            return join(own, previous.stream().skip(own.size()).toList());
        }
    }

    private List<UserEntry> usersIn(String secret) {
        String file = stored.apply(secret).get(USERS_FILE);
        if (file == null) {
            throw new IllegalArgumentException("the Secret is missing or lacks the key " + USERS_FILE + ".");
        }
        return UsersJson.parse(Path.of(USERS_FILE), file).entries();
    }

    private static UserDirectory join(List<UserEntry> own, List<UserEntry> further) {
        return new UserDirectory(Stream.concat(own.stream(), further.stream()).toList());
    }

    private Map<String, String> put(String suffix, Map<String, String> content) {
        if (!stored.apply(cluster.nameOf(suffix)).entrySet().containsAll(content.entrySet())) {
            changed.add(new SecretBuilder()
                    .withNewMetadata()
                    .withName(cluster.nameOf(suffix))
                    .withLabels(cluster.labels())
                    .endMetadata()
                    .withStringData(new TreeMap<>(content))
                    .build());
        }
        return content;
    }
}
