package io.trivet.client.impl.watch;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyEvent.Type;
import io.trivet.api.KeyValue;
import io.trivet.api.WatchOptions;
import io.trivet.client.KeyWatch;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.VertxContext;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;

/** Implements {@link KeyWatch}. It holds at most one page of events, and passes them on as the caller demands. */
public final class WatchStream implements KeyWatch, WatchLoop.Sink {
    private final VertxContext clientContext;
    private final VertxContext caller;
    private final WatchLoop loop;
    private final LargeValueFetcher fetcher;
    private final boolean values;

    // The monitor guards the following fields. Handlers run outside the monitor.
    private final Queue<KeyEvent> events = new ArrayDeque<>();
    private Promise<Void> delivered;
    private Handler<KeyEvent> handler;
    private Handler<Throwable> exceptionHandler;
    private Handler<Void> endHandler;
    private long demand = Long.MAX_VALUE;
    private boolean draining;
    private boolean closed;
    private boolean endReported;

    public WatchStream(CallDispatcher client, String prefix, WatchOptions options) {
        clientContext = client.context();
        caller = clientContext.caller();
        loop = new WatchLoop(client, prefix, options, this);
        fetcher = new LargeValueFetcher(loop::read);
        values = options.isValues();
    }

    public Future<KeyWatch> start() {
        Promise<KeyWatch> started = caller.promise();
        loop.ended().onComplete(any -> update(events::clear));
        loop.start(caller).<KeyWatch>map(this).onComplete(started);
        return started.future();
    }

    @Override
    public Future<Void> onChanges(List<KeyEvent> changes) {
        if (!values || changes.stream().noneMatch(fetcher::needsRead)) {
            return deliver(changes);
        }
        Promise<Void> done = Promise.promise();
        deliverWithValues(changes.iterator(), done);
        return done.future();
    }

    /** Builds no chain of futures, because a failure would pass through all its links on one stack. */
    private void deliverWithValues(Iterator<KeyEvent> remaining, Promise<Void> done) {
        if (!remaining.hasNext()) {
            done.complete();
            return;
        }
        fetcher.resolve(remaining.next())
                .compose(event -> deliver(event.stream().toList()))
                .onComplete(delivered -> deliverWithValues(remaining, done), done::fail);
    }

    @Override
    public Future<Void> onListed(List<KeyValue> page) {
        return deliver(page.stream()
                .map(entry -> new KeyEvent(Type.PUT, entry.key(), entry))
                .toList());
    }

    @Override
    public Future<Void> onReset() {
        fetcher.clear();
        return deliverState(Type.RESET);
    }

    @Override
    public Future<Void> onReady() {
        return deliverState(Type.READY);
    }

    @Override
    public Future<Void> onInterrupted(Throwable cause) {
        return deliverState(Type.DISCONNECTED);
    }

    private Future<Void> deliverState(Type state) {
        return deliver(List.of(new KeyEvent(state, null, null)));
    }

    private Future<Void> deliver(List<KeyEvent> next) {
        Promise<Void> done = clientContext.promise();
        update(() -> {
            events.addAll(next);
            delivered = done;
        });
        return done.future();
    }

    private synchronized KeyWatch update(Runnable change) {
        change.run();
        if (!draining) {
            draining = true;
            caller.runOnContext(now -> drain());
        }
        return this;
    }

    private void drain() {
        for (Runnable task = nextTask(); task != null; task = nextTask()) {
            caller.dispatch(task);
        }
    }

    private synchronized Runnable nextTask() {
        Runnable task = closed || loop.ended().isComplete() ? endTask() : deliveryTask();
        draining = task != null;
        return task;
    }

    private Runnable deliveryTask() {
        if (events.isEmpty()) {
            Promise<Void> done = delivered;
            delivered = null;
            return done == null ? null : done::complete;
        }
        if (demand == 0 || handler == null) {
            return null;
        }
        demand--;
        return call(handler, events.remove());
    }

    private Runnable endTask() {
        if (endReported) {
            return null;
        }
        Runnable task =
                loop.ended().failed() ? call(exceptionHandler, loop.ended().cause()) : call(endHandler, null);
        endReported = task != null;
        return task;
    }

    private static <T> Runnable call(Handler<T> target, T argument) {
        return target == null ? null : () -> target.handle(argument);
    }

    @Override
    public KeyWatch handler(Handler<KeyEvent> next) {
        return update(() -> handler = next);
    }

    @Override
    public KeyWatch exceptionHandler(Handler<Throwable> next) {
        return update(() -> exceptionHandler = next);
    }

    @Override
    public KeyWatch endHandler(Handler<Void> next) {
        return update(() -> endHandler = next);
    }

    @Override
    public KeyWatch pause() {
        return update(() -> demand = 0);
    }

    @Override
    public KeyWatch resume() {
        return fetch(Long.MAX_VALUE);
    }

    @Override
    public KeyWatch fetch(long amount) {
        OptionsCheck.require(amount >= 0, "amount", "must not be negative");
        return update(() -> demand += Math.min(amount, Long.MAX_VALUE - demand));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        loop.close();
    }
}
