package io.trivet.backup.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A directory on this machine. */
final class LocalFolder implements BackupFolder {
    private static final String PARTIAL_PREFIX = ".trivet-";
    private static final String PARTIAL_SUFFIX = ".partial";
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final Set<PosixFilePermission> ONLY_FOR_OWNER = PosixFilePermissions.fromString("rw-------");

    private final Path directory;

    LocalFolder(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    @Override
    public String pathOf(String name) {
        return directory.resolve(name).toString();
    }

    @Override
    public Optional<Path> directory() {
        return Optional.of(directory);
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public PendingFile create(String name, long maxBytes) throws IOException {
        Files.createDirectories(directory);
        deleteAbandonedFiles();
        return new PartialFile(directory.resolve(PARTIAL_PREFIX + UUID.randomUUID() + PARTIAL_SUFFIX), name);
    }

    /** A killed process leaves its partial file behind. Another user's file may be impossible to delete. */
    private void deleteAbandonedFiles() throws IOException {
        long limit = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PARTIAL_PREFIX + "*" + PARTIAL_SUFFIX)) {
            for (Path file : files) {
                if (file.toFile().lastModified() < limit) {
                    file.toFile().delete();
                }
            }
        }
    }

    @Override
    public Block read(String name, long offset, int length) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(name))) {
            return new Block(Channels.newInputStream(file.position(offset)).readNBytes(length), file.size());
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    private final class PartialFile extends PendingFile {
        private final Path partial;
        private final String name;
        private final FileChannel channel;

        PartialFile(Path partial, String name) throws IOException {
            this.partial = partial;
            this.name = name;
            // One call creates and opens the file. Between two, the directory's owner could replace it with another.
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            channel = partial.getFileSystem().supportedFileAttributeViews().contains("posix")
                    ? FileChannel.open(partial, options, PosixFilePermissions.asFileAttribute(ONLY_FOR_OWNER))
                    : FileChannel.open(partial, options);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        }

        @Override
        public long commit() throws IOException {
            channel.force(true);
            long size = channel.size();
            Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel names = FileChannel.open(directory)) {
                names.force(true);
            }
            return size;
        }

        @Override
        public void close() throws IOException {
            Files.deleteIfExists(partial);
            channel.close();
        }
    }
}
