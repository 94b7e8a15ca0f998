package io.trivet.console;

import io.vertx.core.json.JsonArray;

/** A sample of what goes through: so many operations between two tellings, and no more. */
public final class TrafficSample {
    private static final int MAX_OPERATIONS = 24;

    private JsonArray sample = new JsonArray();

    /** @param gateway the node that the client asked */
    public void add(String gateway, int partition, boolean read) {
        if (sample.size() < MAX_OPERATIONS) {
            sample.add(new JsonArray().add(gateway).add(partition).add(read ? "r" : "w"));
        }
    }

    /** Since the last time. */
    JsonArray take() {
        JsonArray taken = sample;
        sample = new JsonArray();
        return taken;
    }
}
