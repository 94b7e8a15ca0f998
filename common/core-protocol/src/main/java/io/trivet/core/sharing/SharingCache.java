package io.trivet.core.sharing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import java.util.Optional;

/** Decodes the {@link PartitionSharing} of one leader only when it has changed, because every write needs it. */
public final class SharingCache {
    private Bytes encoded = Bytes.EMPTY;
    private Optional<PartitionSharing> decoded = Optional.empty();

    public Optional<PartitionSharing> of(PartitionMetadata metadata) {
        if (!metadata.sites().equals(encoded)) {
            decoded = Optional.of(metadata.sites())
                    .filter(bytes -> !bytes.isEmpty())
                    .map(SiteCodec::decodeSharing);
            encoded = metadata.sites();
        }
        return decoded;
    }
}
