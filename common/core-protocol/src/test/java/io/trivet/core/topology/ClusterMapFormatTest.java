package io.trivet.core.topology;

import static io.trivet.fixture.FixedValues.FIRST_MAP;
import static io.trivet.fixture.FixedValues.NEXT_MAP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ClusterMapFormatTest {
    private static final SampleFormat<ClusterMap> STORED =
            SampleFormat.ofArrays(ClusterMapCodec::encode, ClusterMapCodec::decode);

    @Test
    void maps() throws IOException {
        SampleFile file = new SampleFile("cluster-maps");
        file.add(STORED, "stored.first", FIRST_MAP);
        file.add(STORED, "stored.next", NEXT_MAP);
        file.add(published(ClusterMapCodec::encodeUpdate), "published.whole", NEXT_MAP);
        file.add(
                published(map -> ClusterMapCodec.encodeUpdate(ClusterMapDiff.between(FIRST_MAP, map))),
                "published.diff",
                NEXT_MAP);
        file.verify(ClusterMap.class);
    }

    @Test
    void aDiffOmitsUnchangedUsers() {
        ClusterMap map = NEXT_MAP;

        ClusterMapDiff later = ClusterMapDiff.between(map, map.nextVersion().build());
        assertEquals(StoredUsers.NONE, later.changedUsers());
        assertEquals(map.users(), later.applyTo(map).orElseThrow().users());
    }

    private static SampleFormat<ClusterMap> published(Function<ClusterMap, byte[]> encode) {
        return SampleFormat.ofArrays(
                encode,
                bytes -> ClusterMapCodec.decodeUpdate(bytes, Optional.of(FIRST_MAP))
                        .orElseThrow());
    }
}
