package io.trivet.core.lock;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action.OnLock;
import io.trivet.core.lock.LockState.Holder;
import io.trivet.core.lock.LockState.Waiter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between a {@link LockState} and the value of its key. A free lock has no key. */
public final class LockCodec {
    public static final String MEDIA_TYPE = "application/vnd.trivet.lock";

    /** A lock of another format counts as an ordinary value, so no operation on locks changes it. */
    private static final int FORMAT = 1;

    public static final int MAX_BYTES = 128 << 10;

    private static final int MIN_ENTRY_BYTES = 19;

    /** An upper bound for a holder without its owner. A waiter counts the same, so that it can always become one. */
    private static final int MAX_ENTRY_BYTES = 48;

    private LockCodec() {}

    /** Returns empty if the value is not a lock. Any user who may write the key can also store arbitrary bytes. */
    public static Optional<LockState> decode(KeyState.Content content) {
        if (!(content instanceof KeyState.Content.Value value)) {
            return Optional.of(LockState.FREE);
        }
        if (bytesToDecode(value) == 0) {
            return Optional.empty();
        }
        try {
            ByteReader in = new ByteReader(value.bytes().array());
            ByteReader.require(in.readByte() == FORMAT, "unknown format of a lock");
            LockState lock = new LockState(
                    in.readList(MIN_ENTRY_BYTES, LockCodec::readHolder),
                    in.readList(MIN_ENTRY_BYTES, LockCodec::readWaiter));
            in.requireEnd();
            // No acquisition exceeds these limits, and a forged lock must not cost more than a real one.
            int entries = lock.holders().size() + lock.waiters().size();
            boolean possible = lock.holders().size() <= OnLock.MAX_PERMITS && entries <= MAX_BYTES / MAX_ENTRY_BYTES;
            return possible ? Optional.of(lock) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the bytes that {@link #decode} would have to read. */
    public static int bytesToDecode(KeyState.Content content) {
        return content.length() <= MAX_BYTES && content.mediaType().equals(MEDIA_TYPE) ? content.length() : 0;
    }

    public static KeyState.Content encode(LockState lock) {
        if (lock.isEmpty()) {
            return KeyState.Content.TOMBSTONE;
        }
        ByteWriter out = new ByteWriter();
        out.writeByte(FORMAT);
        out.writeList(lock.holders(), LockCodec::writeHolder);
        out.writeList(lock.waiters(), LockCodec::writeWaiter);
        return new KeyState.Content.Value(Bytes.of(out.toByteArray()), MEDIA_TYPE);
    }

    static boolean fits(List<Holder> holders, List<Waiter> waiters) {
        return Stream.concat(
                                holders.stream().map(Holder::owner),
                                waiters.stream().map(Waiter::owner))
                        .mapToInt(owner -> MAX_ENTRY_BYTES + Bytes.utf8(owner).length())
                        .sum()
                < MAX_BYTES;
    }

    private static void writeHolder(ByteWriter out, Holder holder) {
        out.writeUuid(holder.leaseId());
        out.writeString(holder.owner());
        out.writeVarint(holder.permits());
        out.writeVarint(holder.permit());
        out.writeVarint(holder.fencingNumber());
        out.writeVarint(holder.leaseMillis());
        out.writeVarint(holder.expiresAt());
        out.writeBoolean(holder.confirmed());
    }

    private static Holder readHolder(ByteReader in) {
        Holder holder = new Holder(
                in.readUuid(),
                in.readString(),
                in.readVarint(OnLock.MAX_PERMITS),
                in.readVarint(OnLock.MAX_PERMITS),
                in.readVarint(),
                in.readVarint(OnLock.MAX_LEASE_MILLIS),
                in.readVarint(),
                in.readBoolean());
        ByteReader.require(holder.fencingNumber() > 0, "a holder without a fencing number");
        return holder;
    }

    private static void writeWaiter(ByteWriter out, Waiter waiter) {
        out.writeUuid(waiter.leaseId());
        out.writeString(waiter.owner());
        out.writeVarint(waiter.permits());
        out.writeVarint(waiter.waitsUntil());
    }

    private static Waiter readWaiter(ByteReader in) {
        return new Waiter(in.readUuid(), in.readString(), in.readVarint(OnLock.MAX_PERMITS), in.readVarint());
    }
}
