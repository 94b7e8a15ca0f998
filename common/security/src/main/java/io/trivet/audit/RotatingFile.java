package io.trivet.audit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Appends lines to a file that only its owner can read. A full file becomes {@code name.1}, then {@code name.2}. */
final class RotatingFile implements AuditQueue.Output {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Set<OpenOption> APPEND =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS);

    private final Path path;
    private final long maxBytes;
    private final int files;
    private Optional<FileChannel> channel = Optional.empty();
    private long size;

    RotatingFile(Path path, long maxBytes, int files) {
        this.path = path;
        this.maxBytes = maxBytes;
        this.files = files;
    }

    @Override
    public void prepare() throws IOException {
        // Rotation would rename a device or a link, such as /dev/stdout.
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is not a regular file");
        }
        open();
        release();
        if (hasPermissions()) {
            Files.setPosixFilePermissions(path, OWNER_ONLY);
        }
    }

    @Override
    public void write(byte[] line) throws IOException {
        FileChannel file = open();
        if (size + line.length > maxBytes) {
            rotate();
            file = open();
        }
        ByteBuffer remaining = ByteBuffer.wrap(line);
        try {
            while (remaining.hasRemaining()) {
                file.write(remaining);
            }
        } catch (IOException failure) {
            // A full disk may take half a line, which would corrupt the next line too.
            file.truncate(size);
            throw failure;
        }
        size += line.length;
    }

    /** The next line opens the file again, so an operator may move or delete the file at any time. */
    @Override
    public void release() throws IOException {
        Optional<FileChannel> current = channel;
        channel = Optional.empty();
        if (current.isPresent()) {
            current.get().close();
        }
    }

    private FileChannel open() throws IOException {
        if (channel.isEmpty()) {
            channel = Optional.of(
                    hasPermissions()
                            ? FileChannel.open(path, APPEND, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                            : FileChannel.open(path, APPEND));
            size = channel.get().size();
        }
        return channel.get();
    }

    /** Moves files only up to the first free number. Otherwise each failed attempt would delete another old file. */
    private void rotate() throws IOException {
        release();
        int last = 1;
        while (last < files - 1 && Files.exists(numbered(last))) {
            last++;
        }
        for (int number = last; number > 0; number--) {
            Files.move(numbered(number - 1), numbered(number), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path numbered(int number) {
        return number == 0 ? path : path.resolveSibling(path.getFileName() + "." + number);
    }

    private boolean hasPermissions() {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
