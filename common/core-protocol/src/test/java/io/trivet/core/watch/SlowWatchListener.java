package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import java.util.ArrayList;
import java.util.List;

/** A watcher that records its events and is writable for a limited number of them. */
final class SlowWatchListener implements WatchListener {
    final List<String> events = new ArrayList<>();
    int room = 1_000;
    /** The id of the ready event. */
    String id = "";

    final List<String> checkpoints = new ArrayList<>();

    @Override
    public void onEvent(WatchEvent event) {
        if (event instanceof WatchEvent.Changed changed) {
            changed.changes().forEach(change -> add(text(change)));
        } else if (event instanceof WatchEvent.Ready ready) {
            id = ready.id();
            add("ready " + ready.resumed());
        } else if (event instanceof WatchEvent.Checkpoint checkpoint) {
            checkpoints.add(checkpoint.id());
        } else if (event instanceof WatchEvent.Reset) {
            add("reset");
        } else if (event instanceof WatchEvent.Gap) {
            add("missing");
        }
    }

    private void add(String text) {
        events.add(text);
        room--;
    }

    private static String text(Change change) {
        return change.key().text()
                + change.value().map(Bytes::text).map(value -> "=" + value).orElse("");
    }

    @Override
    public boolean isWritable() {
        return room > 0;
    }
}
