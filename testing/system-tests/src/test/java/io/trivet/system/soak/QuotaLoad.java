package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.client.TrivetClient;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.support.RepeatedCalls;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** Fills a quota and makes room again. A quota is soft, so its count must be right only while no fault is active. */
final class QuotaLoad {
    static final String PREFIX = SiteRound.PREFIX + "quota/";

    /** Nobody writes these keys again. So a new leader must count them, and a refill must copy them. */
    static final Map<String, String> LASTING_KEYS =
            IntStream.range(0, 10).boxed().collect(Collectors.toMap(i -> PREFIX + i, i -> "lasting"));

    private static final String BRIEF_KEYS = PREFIX + "brief/";
    private static final long MAX_KEYS = 30;
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final SiteUnderTest site;
    private final TrivetClient client;
    private final ClusterInspector inspector;
    private final RepeatedCalls calls;
    private long refusals;

    QuotaLoad(SiteUnderTest site, ClusterInspector inspector) {
        this.site = site;
        this.client = site.client();
        this.inspector = inspector;
        LASTING_KEYS.forEach((key, value) -> retry(() -> client.put(key, value).await()));
        retry(() -> client.admin().setQuota(PREFIX, null, MAX_KEYS).await());
        calls = new RepeatedCalls("quota", PAUSE, this::addKeyOrMakeRoom);
    }

    private synchronized void addKeyOrMakeRoom() {
        String key = newKey();
        if (isRefused(key)) {
            refusals++;
            assertTrue(client.get(key).await().isEmpty(), "The refused key " + key + " exists.");
            client.deletePrefix(BRIEF_KEYS).await();
        }
    }

    private static String newKey() {
        return BRIEF_KEYS + UUID.randomUUID();
    }

    private boolean isRefused(String key) {
        try {
            client.put(key, "brief").await();
            return false;
        } catch (NotDoneException failure) {
            if (!PREFIX.equals(failure.problem().get("quota"))) {
                throw failure;
            }
            return true;
        }
    }

    /** Holds back the writes until every node reports exactly the keys and bytes that a list finds. */
    synchronized void awaitRightCount() {
        retry(() -> {
            Map<String, String> stored = site.values(PREFIX);
            int bytes = stored.entrySet().stream()
                    .mapToInt(
                            entry -> entry.getKey().length() + entry.getValue().length())
                    .sum();
            for (String body : inspector.getFromEveryNode("/v1/quotas")) {
                JsonObject quota = new JsonObject(body).getJsonArray("quotas").getJsonObject(0);
                assertEquals(stored.size(), quota.getInteger("keys", -1), body);
                assertEquals(bytes, quota.getInteger("bytes", -1) - quota.getInteger("deleted_bytes", 0), body);
            }
        });
    }

    /** Checks the limit without faults, and returns a summary. */
    String stopAndVerify() {
        long steps = calls.stop(Duration.ofMinutes(3));
        retry(() -> client.deletePrefix(BRIEF_KEYS).await());
        awaitRightCount();
        retry(() -> assertTrue(isRefused(newKey()), "The quota still accepts new keys."));
        long keys = client.count(PREFIX).await();
        assertTrue(keys >= MAX_KEYS, "The quota has refused a key, although it has only " + keys + " keys.");
        awaitRightCount();
        retry(() -> client.deletePrefix(BRIEF_KEYS).await());
        retry(() -> assertFalse(isRefused(newKey()), "The quota still refuses new keys after the deletes."));
        return "%,d writes to a quota, %,d refused; without faults, it was full at %d keys"
                .formatted(steps, refusals, keys);
    }

    private void retry(Executable step) {
        site.cluster().retry(TIMEOUT, () -> assertDoesNotThrow(step));
    }
}
