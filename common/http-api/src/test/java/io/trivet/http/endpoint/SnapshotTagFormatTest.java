package io.trivet.http.endpoint;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.fixture.SampleFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client may send the ETag of a snapshot to a node of another release. */
final class SnapshotTagFormatTest {
    @Test
    void keysAndFolders() throws IOException {
        KeyMetadata metadata = new KeyMetadata(new RowStamp(Ballot.of(1, 2, 3), 4), 1, KeyState.NEVER, 0, "", 0, 5);
        ListedKey key = new ListedKey(Bytes.utf8("f/a"), metadata, Optional.empty(), Bytes.EMPTY, 0);
        SampleFile file = new SampleFile("snapshot-etags");
        file.addResult("key-and-folder", SnapshotTag.of(List.of(key, ListedKey.folder(Bytes.utf8("f/b/")))));
        file.verify();
    }
}
