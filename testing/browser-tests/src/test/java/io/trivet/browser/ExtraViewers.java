package io.trivet.browser;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Opens as many event streams as the console allows, so that it rejects the next page. */
record ExtraViewers(List<InputStream> streams) {
    private static final int MAX_SUBSCRIBERS = 64;
    private static final int MAX_TRIES = 10_000;

    /** Retries, because the controller needs a moment to notice streams that have just closed. */
    static ExtraViewers connectTo(String url) {
        List<InputStream> streams = new ArrayList<>();
        for (int i = 0; i < MAX_TRIES && streams.size() < MAX_SUBSCRIBERS; i++) {
            try {
                streams.add(URI.create(url + "/console/events").toURL().openStream());
            } catch (IOException full) {
                Thread.onSpinWait();
            }
        }
        return new ExtraViewers(streams);
    }

    void disconnect() throws IOException {
        for (InputStream stream : streams) {
            stream.close();
        }
    }
}
