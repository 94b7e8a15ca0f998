package io.trivet.console;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Streams updates to all open console pages as server-sent events. All users get the same updates, so an update must
 * never contain a key or a value. Any loop may open a stream; use all other methods on the main event loop.
 */
final class LiveUpdates {
    private static final int MAX_SUBSCRIBERS = 64;
    private static final int MAX_UNSENT_WRITES = 16;
    static final int MAX_SAMPLED_OPERATIONS = 24;

    private final Set<Subscriber> subscribers = new CopyOnWriteArraySet<>();
    private final Map<String, String> states = new LinkedHashMap<>();
    private final JsonArray traffic = new JsonArray();
    private final Executor mainLoop;
    private final Limit pages;

    LiveUpdates(Executor mainLoop, LimitRegistry limits) {
        this.pages = limits.open(LimitName.CONSOLE_PAGES, MAX_SUBSCRIBERS);
        this.mainLoop = mainLoop;
    }

    boolean isEmpty() {
        return subscribers.isEmpty();
    }

    /** The stream starts with the current state of every topic. Throws if too many pages are open. */
    ApiResponse.StreamedBody newStream(Caller caller, boolean wantsProbes) {
        if (!pages.hasRoom(1)) {
            throw ProblemException.overloaded(
                    pages.refuse().label(), "Too many console pages are open. Close one and try again.");
        }
        return new Subscriber(caller, wantsProbes);
    }

    /** The users of the pages that want probe clients, starting with the oldest page. */
    Stream<Caller> probingCallers() {
        return subscribers.stream().filter(subscriber -> subscriber.wantsProbes).map(subscriber -> subscriber.caller);
    }

    /** Sends a topic's state if it has changed. */
    void publishState(String topic, String json) {
        if (!json.equals(states.put(topic, json))) {
            subscribers.forEach(subscriber -> subscriber.sendState(topic, json));
        }
    }

    /** Sets the state for future subscribers only. Current subscribers have built it from events. */
    void setInitialState(String topic, String json) {
        states.put(topic, json);
    }

    /** Sends an event that is not kept for future subscribers. */
    void publishEvent(String topic, String json) {
        subscribers.forEach(subscriber -> subscriber.sendEvent(topic, json));
    }

    /** Adds an operation to the sample that the page draws as arrows from the gateway to the partition. */
    void recordTraffic(String gateway, int partition, boolean read) {
        if (traffic.size() < MAX_SAMPLED_OPERATIONS) {
            traffic.add(new JsonArray().add(gateway).add(partition).add(read ? "r" : "w"));
        }
    }

    /** Sends the sample and starts the next. Even an empty sample shows the page that the stream is alive. */
    void publishTraffic() {
        if (!isEmpty()) {
            publishEvent("traffic", traffic.encode());
        }
        traffic.clear();
    }

    /**
     * One open page. Updates are not queued for a slow page: it misses events, and later gets only the latest state of
     * each topic.
     */
    private final class Subscriber implements ApiResponse.StreamedBody {
        private final Caller caller;
        private final boolean wantsProbes;
        private final Context responseLoop = Vertx.currentContext();
        private final Map<String, String> unsentStates = new LinkedHashMap<>();
        private HttpServerResponse response;
        private int unsentWrites;

        Subscriber(Caller caller, boolean wantsProbes) {
            this.caller = caller;
            this.wantsProbes = wantsProbes;
        }

        @Override
        public void start(HttpServerResponse started, Runnable abort) {
            response = started;
            response.exceptionHandler(broken -> close());
            subscribers.add(this);
            pages.add(1);
            mainLoop.execute(() -> states.forEach(this::sendState));
        }

        @Override
        public void close() {
            pages.release(subscribers.remove(this) ? 1 : 0);
        }

        /** The page reconnects, and learns the reason from that response. */
        @Override
        public void revoke(String reason) {
            close();
            response.end();
        }

        void sendState(String topic, String json) {
            if (isBehind()) {
                unsentStates.put(topic, json);
            } else {
                send(topic, json);
            }
        }

        void sendEvent(String topic, String json) {
            if (!isBehind()) {
                send(topic, json);
            }
        }

        private boolean isBehind() {
            return unsentWrites >= MAX_UNSENT_WRITES;
        }

        /** If the write fails, the connection closes, which removes this subscriber. */
        private void send(String topic, String json) {
            unsentStates.remove(topic);
            unsentWrites++;
            responseLoop.runOnContext(turn -> {
                if (subscribers.contains(this)) {
                    response.write("event: " + topic + "\ndata: " + json + "\n\n")
                            .onSuccess(sent -> mainLoop.execute(this::onSent));
                }
            });
        }

        private void onSent() {
            unsentWrites--;
            unsentStates.keySet().stream().findFirst().ifPresent(next -> send(next, unsentStates.get(next)));
        }
    }
}
