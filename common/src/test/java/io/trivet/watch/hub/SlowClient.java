package io.trivet.watch.hub;

import io.trivet.core.data.Bytes;
import io.trivet.watch.Change;
import java.util.ArrayList;
import java.util.List;

/** Somebody who watches, and has room for so many events. */
final class SlowClient implements Listener {
    final List<String> told = new ArrayList<>();
    int room = 1_000;
    /** That it was ready with. */
    String id = "";

    @Override
    public void told(Told event) {
        if (event instanceof Told.Changed changed) {
            changed.changes().forEach(change -> add(text(change)));
        } else if (event instanceof Told.Ready ready) {
            id = ready.id();
            add("ready " + ready.resumed());
        } else if (event instanceof Told.Reset) {
            add("reset");
        } else if (event instanceof Told.Missing) {
            add("missing");
        }
    }

    private void add(String text) {
        told.add(text);
        room--;
    }

    private static String text(Change change) {
        return change.key().text()
                + change.value().map(Bytes::text).map(value -> "=" + value).orElse("");
    }

    @Override
    public boolean hasRoom() {
        return room > 0;
    }
}
