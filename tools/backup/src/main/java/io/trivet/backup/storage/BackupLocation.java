package io.trivet.backup.storage;

import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.format.BackupReader;
import io.trivet.backup.format.DamagedBackupException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A file or folder that a user has named. In a folder, each backup's name tells its moment and its prefix.
 *
 * @param name empty if the user has named the folder
 */
public record BackupLocation(BackupFolder folder, String name) {
    private static final Pattern S3_URL = Pattern.compile("s3://([\\w.-]+)(?:/((?:[^/]+/)*)([^/]*))?");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int MAX_LABEL_LENGTH = 32;

    /** This machine's clock may be behind the cluster's clocks, which date a backup. */
    private static final Duration MAX_CLOCK_LAG = Duration.ofMinutes(10);

    /** The header can hold 256 KiB of users twice, and the prefixes of quotas and history rules. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    /** @throws IllegalArgumentException if the text or a variable for S3 is wrong */
    public static BackupLocation parse(String text, Map<String, String> environment) {
        Matcher s3 = S3_URL.matcher(text);
        if (s3.matches()) {
            boolean wholeBucket = s3.group(2) == null;
            return new BackupLocation(
                    new S3Folder(s3.group(1), wholeBucket ? "" : s3.group(2), environment),
                    wholeBucket ? "" : s3.group(3));
        }
        Path path = Path.of(text).toAbsolutePath();
        // A new backup replaces the file by renaming, which would destroy a device such as /dev/null.
        boolean special = Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
        if (special || text.matches("|-|\\w+:/.*") || Files.isSymbolicLink(path) && path.startsWith("/dev")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a file, a directory, or a URL such as s3://bucket/folder/.");
        }
        return text.endsWith("/") || Files.isDirectory(path)
                ? new BackupLocation(new LocalFolder(path), "")
                : new BackupLocation(
                        new LocalFolder(path.getParent()), path.getFileName().toString());
    }

    public boolean isFolder() {
        return name.isEmpty();
    }

    /** Returns the file for a new backup. */
    public BackupLocation fileFor(Instant moment, String prefix) {
        return isFolder() ? new BackupLocation(folder, "trivet-" + TIME.format(moment) + ending(prefix)) : this;
    }

    /** Returns this file, or else the folder's newest backup that was made with this prefix or without any. */
    public BackupLocation newestFile(String prefix) throws IOException {
        List<BackupLocation> files = files(prefix);
        BackupLocation future = fileFor(Instant.now().plus(MAX_CLOCK_LAG), prefix);
        if (files.isEmpty()) {
            throw new IOException("the folder has no backup of all keys"
                    + (prefix.isEmpty() ? "" : " or of this prefix") + ". Name a file in it");
        } else if (files.size() > 1 && files.get(0).name.compareTo(future.name) > 0) {
            throw new IOException(files.get(0).name + " has a date in the future, so it may not be the newest backup."
                    + " Check the clock of this machine, or name a file in the folder");
        }
        if (files.size() > 1) {
            requireOneCluster(files);
        }
        return files.get(0);
    }

    /** The newest backup may be that of the empty or half-restored cluster which has replaced the lost one. */
    private void requireOneCluster(List<BackupLocation> newestFirst) throws IOException {
        Map<String, String> newest = new LinkedHashMap<>();
        for (BackupLocation file : newestFirst) {
            try {
                newest.putIfAbsent(clusterOf(file.name), file.toString());
            } catch (DamagedBackupException _) {
                // Nobody can restore such a file.
            }
        }
        if (newest.size() > 1) {
            throw new IOException("the folder has backups of several clusters. Name the file that you want, such as "
                    + newest.entrySet().stream()
                            .map(each -> each.getValue() + " (the newest of " + each.getKey() + ")")
                            .collect(Collectors.joining(" or "))
                    + ". 'trivet backup inspect FILE' counts its keys");
        }
    }

    private String clusterOf(String file) throws IOException {
        byte[] start = folder.read(file, 0, MAX_HEADER_BYTES).bytes();
        return BackupReader.readHeader(new ByteArrayInputStream(start)).clusterId();
    }

    /** Returns all files from which {@link #newestFile} chooses, the newest first. */
    public List<BackupLocation> files(String prefix) throws IOException {
        return isFolder()
                ? backups(Pattern.quote(ending(prefix)) + "|" + Pattern.quote(ending("")))
                        .map(file -> new BackupLocation(folder, file))
                        .toList()
                : List.of(this);
    }

    /**
     * Keeps this file and the cluster's newest older backups of the prefix. The backups of other clusters stay, because
     * an empty cluster may have replaced the one that had the keys.
     *
     * @param keep includes this file. Newer files stay and do not count, because a wrong clock may have dated them.
     * @param notes is told which files were deleted, and which were left alone
     */
    public void deleteOlderBackups(BackupHeader own, int keep, Consumer<String> notes) throws IOException {
        List<String> others = backups(Pattern.quote(ending(own.prefix())))
                .filter(other -> !other.equals(name) && isOfCluster(other, own.clusterId(), notes))
                .toList();
        // Otherwise two backups that finish together could delete each other.
        List<String> older = others.stream()
                .filter(other -> other.compareTo(name) < 0)
                .skip(keep - 1)
                .toList();
        others.stream()
                .filter(other -> other.compareTo(name) > 0)
                .forEach(newer -> notes.accept("Kept " + folder.pathOf(newer)
                        + " without counting it, because its date is later than this backup's."));
        for (String other : older) {
            folder.delete(other);
            notes.accept("Deleted " + folder.pathOf(other) + ".");
        }
    }

    private boolean isOfCluster(String file, String clusterId, Consumer<String> notes) {
        String reason = "it is from another cluster";
        try {
            if (clusterId.equals(clusterOf(file))) {
                return true;
            }
        } catch (IOException unreadable) {
            reason = "its cluster cannot be read: " + unreadable.getMessage();
        }
        notes.accept("Kept " + folder.pathOf(file) + ", because " + reason + ".");
        return false;
    }

    /** Returns the newest first. */
    private Stream<String> backups(String endingPattern) throws IOException {
        return folder.list().stream()
                .filter(Pattern.compile("trivet-\\d{8}T\\d{6}Z(" + endingPattern + ")")
                        .asMatchPredicate())
                .sorted(Comparator.reverseOrder());
    }

    /** The label is for people. The checksum separates prefixes that have the same label. */
    private static String ending(String prefix) {
        if (prefix.isEmpty()) {
            return ".backup";
        }
        String label = prefix.replaceAll("[^A-Za-z0-9]+", "_");
        CRC32 checksum = new CRC32();
        checksum.update(prefix.getBytes(StandardCharsets.UTF_8));
        return "-" + label.substring(0, Math.min(label.length(), MAX_LABEL_LENGTH)) + "-"
                + HexFormat.of().toHexDigits((int) checksum.getValue()) + ".backup";
    }

    @Override
    public String toString() {
        return folder.pathOf(name);
    }
}
