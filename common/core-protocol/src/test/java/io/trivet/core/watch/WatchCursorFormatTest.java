package io.trivet.core.watch;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.NEXT_MAP;
import static io.trivet.fixture.FixedValues.OLDER_BALLOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchCursorFormatTest {

    @Test
    void eventIds() throws IOException {
        SampleFile file = new SampleFile("watch-ids");
        // Another build of zlib may compress the same cursor differently.
        file.addForDecoding(
                new SampleFormat<>(
                        WatchCursor::encode, id -> WatchCursor.decode(id, 2).orElseThrow()),
                "event-id",
                new WatchCursor(-7, 2, Map.of(0, new WatchPosition(BALLOT, 5), 1, new WatchPosition(OLDER_BALLOT, 6))));
        file.addResult("cluster-tag", WatchCursor.tagOf(NEXT_MAP));

        file.addForDecoding(
                new SampleFormat<>(
                        WatchCursor::encode, id -> WatchCursor.decode(id, 128).orElseThrow()),
                "event-id.group",
                new WatchCursor(-7, 128, Map.of(9, new WatchPosition(BALLOT, 5))));
        file.verify();
    }

    /** A client may have kept these ids of release 1.3. Without positions, it gets a reset. */
    @Test
    void anIdOfAnotherFormatHasNoPositions() {
        assertEquals(
                Optional.of(new WatchCursor(-7, 2, Map.of())),
                WatchCursor.decode("eJxj_P___08GBgYmBgYJEMnIwCDAwMDKwMIAAaxQmg0AnnEEOQ", 2));
        assertEquals(
                Optional.of(new WatchCursor(-7, 128, Map.of())),
                WatchCursor.decode("eJxj-v___08GBoYGIOZkYJBgYGBiYGSAAFYAdeQEog", 128));
    }
}
