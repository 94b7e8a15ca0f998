package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import io.trivet.api.WriteOptions;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
class RegistrationIT extends LockFixture {
    private static final Duration BRIEF = Duration.ofSeconds(2);

    private final List<String> reports = new CopyOnWriteArrayList<>();

    private Registration register(TrivetClient owner, Duration lease) {
        return owner.register("a", Buffer.buffer("me"), "text/plain", lease, state -> reports.add(state.orElse("ok")))
                .await();
    }

    private Optional<String> value() {
        return client.get("a").await().map(KeyValue::text);
    }

    @Test
    void leavesTheKeyOfAnotherInstanceAloneAndReturnsAfterIt() {
        TrivetClient owner = newClient();
        Registration registration = register(owner, BRIEF);
        client.put("a", "rival").await();
        awaitReport("Another instance");
        assertTrue(registration.problem().isPresent());
        assertEquals(Optional.of("rival"), value());

        client.delete("a").await();
        awaitInCluster(() -> registration.problem().isEmpty() && reports.contains("ok"));
        assertEquals(Optional.of("me"), value());
        owner.close().await();
        awaitInCluster(() -> value().isEmpty());
        assertTrue(registration.problem().isPresent());
    }

    @Test
    void replacesItsOwnKeyIfThatHasOutlastedAnOutage() {
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            // Batches carry the renewals and the deletion of a lost key.
            proxy.holdsRequest = line -> line.startsWith("POST");
            Registration registration = register(newClient(proxy.clientOptions()), BRIEF.multipliedBy(2));
            String etag = client.get("a").await().orElseThrow().etag();
            client.touch("a", Duration.ofHours(1), new WriteOptions().setIfMatch(etag))
                    .await();

            awaitInCluster(
                    () -> reports.contains("ok") && registration.problem().isEmpty());
            assertTrue(reports.get(0).contains("not renewed in time"), reports::toString);
        }
    }

    @Test
    void startsDuringAnOutageAndRecognizesAWriteWhoseOutcomeWasUnknown() {
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            Registration registration = registerWithoutAnswer(proxy);
            proxy.dropsResponse = line -> false;
            awaitInCluster(() -> registration.problem().isEmpty());
        }
    }

    @Test
    void doesNotTakeARepeatedAnswerForOwnership() {
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            registerWithoutAnswer(proxy);
            client.put("a", "rival").await();
            proxy.dropsResponse = line -> false;
            awaitReport("Another instance");
            assertFalse(reports.contains("ok"), reports::toString);
        }
    }

    private Registration registerWithoutAnswer(FaultyProxy proxy) {
        proxy.dropsResponse = line -> line.startsWith("PUT");
        TrivetClient unlucky = newClient(proxy.clientOptions().setTimeout(Duration.ofSeconds(1)));
        Registration registration = register(unlucky, Duration.ofHours(1));
        awaitReport("not confirmed");
        awaitInCluster(() -> value().isPresent());
        return registration;
    }

    private void awaitReport(String text) {
        awaitInCluster(() -> reports.stream().anyMatch(report -> report.contains(text)));
    }
}
