package io.trivet.core.sharing;

import io.trivet.core.data.Bytes;
import java.util.List;
import java.util.Optional;

/** Makes the shared bytes of a row for tests in other packages. */
public final class TestVersions {
    private TestVersions() {}

    public static Bytes conflict(Version shown, Version hidden) {
        VectorClock clock = VectorClock.NONE.raise(shown.site(), shown.count()).raise(hidden.site(), hidden.count());
        SharedRow row = new SharedRow(clock, VectorClock.NONE, List.of(shown, hidden));
        return SiteCodec.encode(StoredVersions.of(1, row, Optional.of(shown)));
    }
}
