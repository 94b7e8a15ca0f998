package io.trivet.core.sharing;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.EU;
import static io.trivet.fixture.FixedValues.OLDER_BALLOT;
import static io.trivet.fixture.FixedValues.PLAN;
import static io.trivet.fixture.FixedValues.SHARED_ROW;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.US;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.data.Bytes;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the samples of the plans and versions that linked sites store. */
final class SiteFormatTest {
    private static final SiteOffer OFFER = new SiteOffer(
            PLAN,
            new ProposedPlan(
                    "eu",
                    "cluster-a",
                    new TreeMap<>(Map.of("eu", List.of(), "us", List.of("https://us:8000"))),
                    new TreeMap<>(Map.of("a/", Optional.of("us"), "b/", Optional.empty()))));

    @Test
    void sites() throws IOException {
        SampleFile file = new SampleFile("sites");
        file.add(SampleFormat.ofBytes(SiteOffer::encode, SiteOffer::decode), "offer", OFFER);
        file.add(
                SampleFormat.ofBytes(SiteCodec::encode, SiteCodec::decodeSharing),
                "partition-sharing",
                new PartitionSharing(
                        PLAN,
                        -1,
                        EU,
                        BALLOT,
                        5,
                        70,
                        new TreeMap<>(Map.of(US, new PartitionSharing.Receipt(OLDER_BALLOT, 8)))));
        file.add(
                SampleFormat.ofBytes(SiteCodec::encode, SiteCodec::decodeStored),
                "stored-versions",
                new StoredVersions(3, SHARED_ROW, Optional.of(new StoredVersions.Origin(EU, 7, TIME))));
        file.add(
                SampleFormat.ofBytes(
                        SiteCodec::encode,
                        bytes -> SiteCodec.decodePulled(bytes).orElseThrow()),
                "pulled-row",
                new PulledRow(-1, US, 12, SHARED_ROW));
        file.addResult("plan-hash", Long.toHexString(PLAN.hash()));
        file.verify(SiteOffer.class, PartitionSharing.class, StoredVersions.class, PulledRow.class);
    }

    @Test
    void rejectsALaterFormat() {
        byte[] bytes = OFFER.encode().array();
        bytes[0]++;

        assertThrows(IllegalArgumentException.class, () -> SiteOffer.decode(Bytes.of(bytes)));
    }
}
