package io.trivet.audit;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The place and the size of the audit log.
 *
 * @param file a path, or {@code stdout}
 * @param files the number of files to keep, including the current file
 */
public record AuditSettings(Path file, long fileBytes, int files) {
    private static final Setting<Optional<Path>> AUDIT_FILE = Setting.optional(
            "AUDIT_FILE",
            new SettingType<>("a path, or stdout", Path::of),
            "If set, this node records each write, admin command and refusal there as a line of JSON.");
    private static final Setting<Long> AUDIT_FILE_SIZE = Setting.of(
            "AUDIT_FILE_SIZE",
            SettingType.SIZE.where(size -> size >= 64 << 10, "a size of at least 64KiB"),
            "64MiB",
            "The size at which the audit log starts a new file.");
    private static final Setting<Integer> AUDIT_FILES = Setting.of(
            "AUDIT_FILES",
            SettingType.integer(2, 1_000),
            "10",
            "How many files of the audit log are kept. Anonymous refusals take two more files.");

    public static final SettingGroup GROUP =
            new SettingGroup("Audit log", List.of(AUDIT_FILE, AUDIT_FILE_SIZE, AUDIT_FILES), List.of());

    /** Returns empty if the audit log is off. */
    public static Optional<AuditSettings> read(Configuration configuration) {
        return configuration
                .get(AUDIT_FILE)
                .map(file ->
                        new AuditSettings(file, configuration.get(AUDIT_FILE_SIZE), configuration.get(AUDIT_FILES)));
    }

    public boolean usesStandardOutput() {
        return file.toString().equals("stdout");
    }

    Path anonymousFile() {
        return file.resolveSibling(file.getFileName() + ".anonymous");
    }
}
