package io.trivet.backup;

import io.trivet.api.NotDoneException;
import io.trivet.backup.format.BackupHeader;
import io.trivet.client.BackupDownload;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Reads the backup stream of one node into a spool. docs/internals/backups.md describes the frames. */
final class FrameReceiver {
    /** The type of the failure if the node itself has given up. */
    static final String GIVEN_UP = "backup-failed";

    private static final int MAX_FRAME_BYTES = 64 << 20;

    private final DataInputStream in;
    private final FrameSpool spool;
    private final ProgressListener progress;

    FrameReceiver(BackupDownload download, FrameSpool spool, ProgressListener progress) {
        this.spool = spool;
        this.progress = progress;
        in = new DataInputStream(new ChunkedInput() {
            @Override
            byte[] nextChunk() {
                return download.read().await().getBytes();
            }
        });
    }

    /**
     * Returns once the spool has the state of one moment.
     *
     * @throws NotDoneException if the node fails
     * @throws IOException if the spool fails
     */
    BackupHeader receive(String prefix) throws IOException {
        try {
            return receiveFrames(prefix);
        } catch (EOFException cutOff) {
            throw malformed("it ends too early");
        } catch (DecodeException | DateTimeParseException | ClassCastException unreadable) {
            throw malformed(unreadable.getMessage());
        }
    }

    private BackupHeader receiveFrames(String prefix) throws IOException {
        if (in.readUnsignedByte() != 'H') {
            throw malformed("it has no header");
        }
        JsonObject start = json(in.readInt());
        int partitions = start.getInteger("partitions", 0);
        progress.update("Copying", 0, partitions, "partitions");
        while (true) {
            int type = in.readUnsignedByte();
            int length = in.readInt();
            switch (type) {
                case 'C' -> spool.addCopied(in.readInt(), bytes(length - Integer.BYTES));
                case 'U' -> spool.addUpdated(in.readInt(), bytes(length - Integer.BYTES));
                case 'R' -> spool.discard(in.readInt());
                case 'P' ->
                    progress.update(
                            "Copying", json(length).getInteger("copied_partitions", 0), partitions, "partitions");
                case 'F' -> throw new NotDoneException(GIVEN_UP, json(length).getString("detail"));
                case 'E' -> {
                    JsonObject end = json(length);
                    for (Object copy : end.getJsonArray("copies", new JsonArray())) {
                        progress.note("This site has only copies of '" + copy
                                + "', so the backup can contain half a transaction"
                                + " there. Back up that prefix at its home.");
                    }
                    Instant moment = Instant.parse(end.getString("moment", ""));
                    return new BackupHeader(
                            start.getString("cluster_id"),
                            moment,
                            prefix,
                            start.getString("release"),
                            end.getInteger("plan_version", 0));
                }
                default -> throw malformed("it has a frame of the unknown type " + type);
            }
        }
    }

    private JsonObject json(int length) throws IOException {
        return new JsonObject(Buffer.buffer(bytes(length)));
    }

    private byte[] bytes(int length) throws IOException {
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw malformed("it has a frame of an impossible length");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private static NotDoneException malformed(String reason) {
        return new NotDoneException("unexpected-response", "The node's stream is malformed: " + reason + ".");
    }
}
