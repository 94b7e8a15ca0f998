package io.trivet.core.sharing;

import io.trivet.core.data.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link SharedRow} that a row stores in its {@link KeyClock}. The shown version is the row's ordinary
 * value, so reads, lists and watches need not know about sites.
 *
 * @param validFrom the version of the plan since which this site has shared the key
 * @param hidden lacks the shown version
 */
record StoredVersions(int validFrom, SharedRow hidden, Optional<Origin> shown) {
    record Origin(SiteId site, long count, long writtenAt) {}

    static StoredVersions of(int validFrom, SharedRow row, Optional<Version> shown) {
        return new StoredVersions(
                validFrom,
                row.without(version -> shown.equals(Optional.of(version))),
                shown.map(version -> new Origin(version.site(), version.count(), version.writtenAt())));
    }

    List<Version> shownFirst(KeyState.Content.Value value, long expiresAt) {
        List<Version> versions = new ArrayList<>(hidden.versions());
        shown.ifPresent(
                origin -> versions.add(new Version(origin.site, origin.count, origin.writtenAt, expiresAt, value)));
        return versions.reversed();
    }

    SharedRow toRow(KeyState state) {
        List<Version> versions = new ArrayList<>(hidden.versions());
        if (shown.isPresent() && state.content() instanceof KeyState.Content.Value value) {
            Origin origin = shown.get();
            versions.add(new Version(origin.site, origin.count, origin.writtenAt, state.expiresAt(), value));
        }
        return new SharedRow(hidden.clock(), hidden.after(), versions);
    }
}
