package io.trivet.http.endpoint;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.LinkedList;
import java.util.Optional;

/**
 * Writes server-sent events to one client. Unread events wait in a backlog. If the backlog grows too large, the stream
 * closes with an {@code end} event.
 */
final class EventStream implements ApiResponse.StreamedBody, WatchListener {
    /** Each connection copies the bytes written to it, so writes are kept small. */
    private static final int PIECE_BYTES = 16 << 10;

    private final EventEncoder encoder;
    private final EventStreamGroup group;
    private final int maxBacklog;

    /** A linked list, because an array would never shrink while the client is connected. */
    private final LinkedList<EventText> backlog = new LinkedList<>();

    private Optional<HttpServerResponse> response = Optional.empty();
    private Optional<WatchHub.Subscription> subscription = Optional.empty();
    private Runnable abort = () -> {};
    private Limit backlogBytes;
    private int writtenOfFirst;
    private boolean blocked;
    private boolean ending;

    EventStream(EventEncoder encoder, EventStreamGroup group, int maxBacklog) {
        this.encoder = encoder;
        this.group = group;
        this.maxBacklog = maxBacklog;
    }

    void subscribed(WatchHub.Subscription active) {
        subscription = Optional.of(active);
    }

    @Override
    public void start(HttpServerResponse httpResponse, Runnable abortConnection) {
        response = Optional.of(httpResponse);
        abort = abortConnection;
        backlogBytes = group.opened(this).open(LimitName.HTTP_WATCH_BACKLOG, maxBacklog);
        add(EventEncoder.PREAMBLE);
        write();
    }

    @Override
    public void close() {
        unsubscribe();
        response = Optional.empty();
        dropBacklog(0);
        blocked = false;
        group.closed(this);
    }

    @Override
    public void revoke(String reason) {
        if (isBlocked()) {
            abort();
        } else if (response.isPresent()) {
            endEarly(EventEncoder.end("access", reason));
        }
    }

    void abort() {
        close();
        abort.run();
    }

    @Override
    public void onEvent(WatchEvent event) {
        EventText text = encoder.encode(event);
        boolean fits = group.makeRoomFor(text);
        if (response.isEmpty() || ending) {
            return;
        }
        if (event instanceof WatchEvent.End || event instanceof WatchEvent.Unavailable) {
            end(text);
        } else if (!fits) {
            endEarly(EventEncoder.TOO_SLOW);
        } else if (isBlocked() && !backlogBytes.hasRoom(text.length() - firstLength())) {
            backlogBytes.refuse();
            endEarly(EventEncoder.TOO_SLOW);
        } else {
            add(text);
            group.writeSoon(this);
        }
    }

    /** The first entry does not count towards the limit, because one partition's changes alone may exceed it. */
    private int firstLength() {
        return backlog.isEmpty() ? 0 : backlog.getFirst().length();
    }

    @Override
    public boolean isWritable() {
        return response.isPresent() && !ending && !isBlocked() && backlogBytes.used() <= backlogBytes.max() / 4;
    }

    /** Returns true while the last write is still pending. The connection counts the bytes of that write. */
    boolean isBlocked() {
        return blocked;
    }

    /** Writes from the backlog until the connection blocks. */
    void write() {
        while (!isBlocked() && !backlog.isEmpty()) {
            Future<Void> written = response.orElseThrow().write(nextPiece());
            if (!written.isComplete() && response.isPresent()) {
                blocked = true;
                written.onComplete(result -> {
                    blocked = false;
                    write();
                });
            }
        }
        if (ending && !isBlocked()) {
            Optional<HttpServerResponse> open = response;
            close();
            open.ifPresent(HttpServerResponse::end);
        }
    }

    private Buffer nextPiece() {
        Buffer piece = Buffer.buffer((int) Math.min(PIECE_BYTES, backlogBytes.used() - writtenOfFirst));
        while (piece.length() < PIECE_BYTES && !backlog.isEmpty()) {
            int length = Math.min(PIECE_BYTES - piece.length(), firstLength() - writtenOfFirst);
            backlog.getFirst().appendTo(piece, writtenOfFirst, writtenOfFirst + length);
            writtenOfFirst += length;
            if (writtenOfFirst == firstLength()) {
                writtenOfFirst = 0;
                removed(backlog.removeFirst());
            }
        }
        return piece;
    }

    private void add(EventText text) {
        group.hold(text);
        backlog.add(text);
        backlogBytes.add(text.length());
    }

    private void dropBacklog(int keep) {
        while (backlog.size() > keep) {
            removed(backlog.removeLast());
        }
    }

    private void removed(EventText text) {
        group.release(text);
        backlogBytes.release(text.length());
    }

    private void endEarly(EventText last) {
        // Finish a partly written event, so that the client can parse the end event.
        dropBacklog(writtenOfFirst > 0 ? 1 : 0);
        end(last);
    }

    private void end(EventText last) {
        ending = true;
        unsubscribe();
        add(last);
        write();
    }

    private void unsubscribe() {
        subscription.ifPresent(WatchHub.Subscription::cancel);
        subscription = Optional.empty();
    }
}
