package io.trivet.operator.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ClusterSecretsTest {
    private static final String SIMPLE = "{image: a}";

    private final Map<String, Map<String, String>> stored = new HashMap<>();
    private List<String> problems;

    /** Returns the names of the Secrets that were written. */
    private List<String> update(String spec, int daysLater) {
        ClusterSecrets secrets = new ClusterSecrets(
                TestResources.demo(spec),
                name -> stored.getOrDefault(name, Map.of()),
                Instant.now().plus(Duration.ofDays(daysLater)));
        problems = secrets.problems();
        secrets.changed().forEach(secret -> stored.put(secret.getMetadata().getName(), secret.getStringData()));
        return secrets.changed().stream()
                .map(secret -> secret.getMetadata().getName())
                .toList();
    }

    @BeforeEach
    void create() {
        assertEquals(8, update(SIMPLE, 0).size());
    }

    @Test
    void theCertificateIsRenewedAfterAYearOrForANewHost() {
        assertEquals(List.of(), update(SIMPLE, 360));
        assertEquals(List.of("demo-certs"), update(SIMPLE, 370));
        assertEquals(List.of("demo-certs"), update("{image: a, http: {hosts: [kv.example.com, 10.0.0.1]}}", 0));
        assertEquals(List.of(), update("{image: a, http: {hosts: [kv.example.com, 10.0.0.1]}}", 0));
        assertEquals(List.of(), problems);
        update(SIMPLE, 3_300);
        assertTrue(problems.get(0).contains("demo-authority expires"), problems.toString());
    }

    @Test
    void aLostAuthorityIsNotReplacedWhileItsCertificateIsInUse() {
        stored.remove("demo-authority");
        assertEquals(List.of(), update(SIMPLE, 370));
        assertTrue(problems.get(0).contains("demo-authority is missing"), problems.toString());
    }

    @Test
    void aDamagedOrWrongKeyOfTheAuthorityReplacesNoCertificate() {
        String certificate = stored.get("demo-authority").get("ca.crt");
        for (String key : List.of("damaged", stored.get("demo-certs").get("tls.key"))) {
            stored.put("demo-authority", Map.of("ca.crt", certificate, "ca.key", key));
            assertEquals(List.of(), update(SIMPLE, 370));
            assertTrue(problems.get(0).contains("is damaged: ca.key"), problems.toString());
        }
    }

    @Test
    void aMissingBackupSecretIsReported() {
        String spec = "{image: a, backup: {to: 's3://bucket/trivet/', secret: keys}}";
        update(spec, 0);
        assertTrue(problems.get(0).contains("Secret keys is missing"), problems.toString());

        stored.put("keys", Map.of("AWS_ACCESS_KEY_ID", "id"));
        update(spec, 0);
        assertEquals(List.of(), problems);
    }

    @Test
    void deletingASecretReplacesOnlyItsToken() {
        Map<String, String> old = stored.remove("demo-client");
        assertEquals(List.of("demo-client", "demo-logins"), update(SIMPLE, 0));
        assertNotEquals(old.get("token"), stored.get("demo-client").get("token"));
    }

    @Test
    void onlyTheAdministratorIsAnEmergencyOperator() {
        String file = stored.get("demo-logins").get("users.json");

        assertEquals(
                List.of("demo-admin"),
                UsersJson.parse(Path.of("users.json"), file).entries().stream()
                        .filter(UserEntry::emergency)
                        .map(UserEntry::name)
                        .toList());
    }

    @Test
    void aBrokenUsersFileLocksNobodyOut() {
        String spec = "{image: a, http: {usersSecret: people}}";
        stored.put("people", Map.of("users.json", "{\"users\": [{\"name\": \"ada\", \"role\": \"viewer\"}]}"));
        assertEquals(List.of("demo-logins"), update(spec, 0));
        assertTrue(stored.get("demo-logins").get("users.json").contains("\"ada\""));

        stored.put("people", Map.of("users.json", "{"));
        assertEquals(List.of(), update(spec, 0));
        assertTrue(problems.get(0).contains("people were not changed"), problems.toString());
    }
}
