package io.trivet.console;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** All pages that look on. What they are told is made once for all of them. */
public final class LiveUpdates {
    private static final int MAX_SUBSCRIBERS = 64;

    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private final Map<String, String> states = new LinkedHashMap<>();

    public boolean isEmpty() {
        return subscribers.isEmpty();
    }

    public boolean isFull() {
        return subscribers.size() >= MAX_SUBSCRIBERS;
    }

    /** From now on this one is told, beginning with how everything is. */
    public void subscribe(HttpServerResponse response) {
        response.setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
        Subscriber subscriber = new Subscriber(response);
        response.exceptionHandler(broken -> subscribers.remove(subscriber));
        response.closeHandler(closed -> subscribers.remove(subscriber));
        states.forEach(subscriber::sendState);
        subscribers.add(subscriber);
    }

    /** How something is now; told only if it was otherwise before. */
    public void publishState(String topic, String json) {
        if (!json.equals(states.put(topic, json))) {
            subscribers.forEach(subscriber -> subscriber.sendState(topic, json));
        }
    }

    /** For those who come later; those who are there have been told by moments. */
    public void setInitialState(String topic, String json) {
        states.put(topic, json);
    }

    /** Something that happens and is over. */
    public void publishEvent(String topic, String json) {
        subscribers.forEach(subscriber -> subscriber.sendEvent(topic, json));
    }

    /**
     * One page that looks on, by server-sent events. What it cannot take in at once is not queued: of each topic it is owed
     * the latest state, and moments that passed meanwhile it never hears of.
     */
    static final class Subscriber {
        private final HttpServerResponse response;
        private final Map<String, String> unsentStates = new LinkedHashMap<>();

        Subscriber(HttpServerResponse response) {
            this.response = response;
            response.drainHandler(drained -> flush());
        }

        void sendState(String topic, String json) {
            if (response.writeQueueFull()) {
                unsentStates.put(topic, json);
            } else {
                send(topic, json);
            }
        }

        void sendEvent(String topic, String json) {
            if (!response.writeQueueFull()) {
                send(topic, json);
            }
        }

        private void flush() {
            unsentStates.forEach(this::send);
            unsentStates.clear();
        }

        /** The end of the connection, if it fails, is told to whoever holds this. */
        private void send(String topic, String json) {
            response.write("event: " + topic + "\ndata: " + json + "\n\n");
        }
    }
}
