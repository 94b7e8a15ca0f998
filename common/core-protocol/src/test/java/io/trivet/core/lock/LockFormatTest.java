package io.trivet.core.lock;

import static io.trivet.fixture.FixedValues.ID;
import static io.trivet.fixture.FixedValues.TIME;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LockFormatTest {
    private static final LockState LOCK = new LockState(
            List.of(new LockState.Holder(ID, "zo\u00eb", 3, 2, 40, 5_000, TIME, true)),
            List.of(new LockState.Waiter(new UUID(1, 2), "max", 3, TIME + 1)));

    private static Bytes encode(LockState lock) {
        return ((KeyState.Content.Value) LockCodec.encode(lock)).bytes();
    }

    private static Optional<LockState> decode(Bytes bytes) {
        return LockCodec.decode(new KeyState.Content.Value(bytes, LockCodec.MEDIA_TYPE));
    }

    @Test
    void locks() throws IOException {
        SampleFile file = new SampleFile("locks");
        file.add(
                SampleFormat.ofBytes(
                        LockFormatTest::encode, bytes -> decode(bytes).orElseThrow()),
                "held",
                LOCK);
        file.addResult("media-type", LockCodec.MEDIA_TYPE);
        file.verify(LockState.class);
    }

    @Test
    void aLaterFormatIsNotALock() {
        byte[] bytes = encode(LOCK).array();
        bytes[0]++;

        assertEquals(Optional.empty(), decode(Bytes.of(bytes)));
    }
}
