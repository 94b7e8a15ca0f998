package io.trivet.backup;

import java.util.List;
import java.util.Locale;

/**
 * The choices of a restore.
 *
 * @param prefix empty for all keys of the backup
 * @param skip the prefixes of keys to leave out
 */
public record RestoreOptions(String prefix, List<String> skip, Existing existing, boolean dryRun) {
    /** The treatment of a key that exists with another value than in the backup. */
    public enum Existing {
        FAIL,
        KEEP,
        /** Overwrites only the keys that are not newer than in the backup. */
        KEEP_NEWER,
        OVERWRITE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
