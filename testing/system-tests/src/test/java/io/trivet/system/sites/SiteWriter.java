package io.trivet.system.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.api.KeyVersions;
import io.trivet.api.WriteOptions;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.WriteOutcomes;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes shared keys at one site until it is stopped, and remembers what every site must have in the end. */
public final class SiteWriter {
    public static final String COUNTER = "home/counter";

    /** Has a count for each writer. Every write merges all versions, so a lost version leaves a count too low. */
    private static final String CONTESTED = "shared/contested";

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final TrivetClient client;
    private final String name;
    private final Map<String, Boolean> mustExist = new TreeMap<>();
    private final WriteOutcomes merges = new WriteOutcomes();
    private final WriteOutcomes increments = new WriteOutcomes();
    private final WriteOutcomes others = new WriteOutcomes();
    private final RepeatedCalls calls;
    private int written;

    public SiteWriter(SiteUnderTest site) {
        this(site, PAUSE);
    }

    public SiteWriter(SiteUnderTest site, Duration pause) {
        this.client = site.client();
        this.name = site.name();
        this.calls = new RepeatedCalls("writer-" + name, pause, () -> write(written++));
    }

    private void write(int i) {
        if (others.count(client.put(key(i), "value " + i))) {
            mustExist.put(key(i), true);
        }
        // The other site has had these keys for a while, and so has the backup.
        if (i % 3 == 0 && mustExist.remove(key(i / 3)) != null && others.count(client.delete(key(i / 3)))) {
            mustExist.put(key(i / 3), false);
        }
        increments.count(client.increment(COUNTER, 1));
        merges.count(client.versions(CONTESTED).compose(found -> {
            JsonObject counts = merge(found.orElseThrow());
            counts.put(name, counts.getLong(name, 0L) + 1);
            return client.put(
                    CONTESTED,
                    counts.encode(),
                    new WriteOptions().setIfMatch(found.get().etag()));
        }));
    }

    /** Call this for each site before its writer starts. */
    public static void prepare(SiteUnderTest site) {
        site.client().put(CONTESTED, "{}").await();
    }

    private String key(int number) {
        return "shared/" + name + "/" + number;
    }

    private static JsonObject merge(KeyVersions key) {
        JsonObject merged = new JsonObject();
        for (KeyVersions.Version version : key.versions()) {
            JsonObject counts = new JsonObject(version.text());
            counts.fieldNames()
                    .forEach(
                            writer -> merged.put(writer, Math.max(merged.getLong(writer, 0L), counts.getLong(writer))));
        }
        return merged;
    }

    public void stop() {
        calls.stop(Duration.ofMinutes(3));
    }

    /** The writers must be stopped, and the site must have caught up. */
    public static void assertNothingLost(SiteUnderTest site, List<SiteWriter> writers) {
        Map<String, String> values = site.values("");
        JsonObject counts = merge(site.client().versions(CONTESTED).await().orElseThrow());
        WriteOutcomes increments = new WriteOutcomes();
        for (SiteWriter writer : writers) {
            writer.mustExist.forEach((key, exists) -> assertEquals(exists, values.containsKey(key), key));
            writer.merges.assertExplains(counts.getLong(writer.name));
            increments.add(writer.increments);
        }
        increments.assertExplains(Long.parseLong(values.get(COUNTER)));
    }

    @Override
    public String toString() {
        return name + ": puts and deletes " + others + ", merges " + merges + ", increments " + increments;
    }
}
