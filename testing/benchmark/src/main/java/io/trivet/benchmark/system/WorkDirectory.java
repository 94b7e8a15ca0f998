package io.trivet.benchmark.system;

import io.trivet.local.tools.UserError;
import io.trivet.postgres.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A temporary directory that puts the data of all systems on the same disk. Closing it deletes the data. */
public record WorkDirectory(Path path) implements AutoCloseable {
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
    private static final long MIN_FREE_GIGABYTES = 8;

    public static WorkDirectory createIn(Path parent) {
        try {
            Path real = (Files.exists(parent) ? parent : Files.createDirectories(parent)).toRealPath();
            if (IN_MEMORY.contains(Files.getFileStore(real).type())) {
                throw UserError.usage(real + " is in memory, so syncs have no effect. Choose a disk with --data.");
            }
            if (Files.getFileStore(real).getUsableSpace() >> 30 < MIN_FREE_GIGABYTES) {
                throw new UserError("The disk of " + real + " has less than " + MIN_FREE_GIGABYTES
                        + " GB free. Free some space, or choose another disk with --data.");
            }
            Path created = Files.createTempDirectory(real, "trivet-benchmark");
            // PostgreSQL may run as another user, who must be able to enter the directory.
            Files.setPosixFilePermissions(created, PosixFilePermissions.fromString("rwxr-xr-x"));
            return new WorkDirectory(created);
        } catch (IOException e) {
            throw UserError.usage("Cannot create a data directory in " + parent + " (" + e + ").");
        }
    }

    public Path resolve(String name) {
        return path.resolve(name);
    }

    /** Copies a bundled resource into the directory, so that external tools can read it. */
    public Path extractResource(String name) {
        try (InputStream resource = WorkDirectory.class.getResourceAsStream("/io/trivet/benchmark/" + name)) {
            Path file = resolve(name);
            Files.write(file, resource.readAllBytes());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            FileTrees.delete(path);
        } catch (IOException e) {
            throw new UserError("Cannot delete " + path + " (" + e + "). Remove it manually.");
        }
    }
}
