package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.RowStamp;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConsulFormatTest {
    private static final Bytes KEY = Bytes.utf8("service/leader");
    private static final String ID = "0f8fad5b-d9cb-469f-a165-70867728950e";
    private static final long FENCING_NUMBER = 25;

    @Test
    void keysAndSessions() throws IOException {
        SampleFile file = new SampleFile("consul");
        SampleFormat<ConsulEntry> mediaType =
                new SampleFormat<>(entry -> ((Action.Put) entry.toPut()).mediaType(), ConsulFormatTest::entryWithType);
        file.add(mediaType, "key.released", new ConsulEntry(KEY, Bytes.EMPTY, 0, "", false, 3, 40, 100));
        file.add(mediaType, "key.held", new ConsulEntry(KEY, Bytes.EMPTY, 7, ID, false, 3, 40, 100));
        file.add(mediaType, "key.ephemeral", new ConsulEntry(KEY, Bytes.EMPTY, -1, ID, true, 3, 40, 100));
        file.addResult("key.index", ConsulEntry.indexOf(FENCING_NUMBER));
        file.addResult(
                "lock-delay.key",
                HexFormat.of().formatHex(WriteDraft.delayKey(KEY).array()));

        JsonObject request = JsonObject.of("Name", "db", "TTL", "10s", "Behavior", "delete", "LockDelay", "5s");
        JsonObject fields =
                ConsulSession.parseFields(request.toBuffer().getBytes()).put(ConsulSession.OWNER, "ann");
        file.addResult(
                "session.key", HexFormat.of().formatHex(ConsulSession.keyOf(ID).array()));
        file.addResult("session.fields", fields.encode());
        file.addResult("session.ttl", ConsulSession.ttlMillis(fields));
        file.addResult("session.ended", ConsulSession.ENDED);
        file.verify();
    }

    private static ConsulEntry entryWithType(String type) {
        KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 1, KeyState.NEVER, 0, type, 0, FENCING_NUMBER);
        return ConsulEntry.of(new ListedKey(KEY, metadata, Optional.of(Bytes.EMPTY), Bytes.EMPTY, 0));
    }
}
