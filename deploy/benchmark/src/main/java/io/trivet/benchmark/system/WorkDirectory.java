package io.trivet.benchmark.system;

import io.trivet.deploy.tools.LocalPorts;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The directory that all that is measured has its data in: on one disk, and nothing stays of it. */
public record WorkDirectory(Path path) implements AutoCloseable {
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
    private static final long MIN_FREE_GIGABYTES = 8;

    public static WorkDirectory createIn(Path parent) {
        try {
            Path real = (Files.exists(parent) ? parent : Files.createDirectories(parent)).toRealPath();
            if (IN_MEMORY.contains(Files.getFileStore(real).type())) {
                throw UserError.usage(real + " is in memory, where nothing is ever synced. Choose a disk by --data.");
            }
            if (Files.getFileStore(real).getUsableSpace() >> 30 < MIN_FREE_GIGABYTES) {
                throw new UserError("The disk of " + real + " has less than " + MIN_FREE_GIGABYTES
                        + " GB left. Make room, or choose another by --data.");
            }
            Path created = Files.createTempDirectory(real, "trivet-benchmark");
            // PostgreSQL, which does not run as root, has to pass through.
            Files.setPosixFilePermissions(created, PosixFilePermissions.fromString("rwxr-xr-x"));
            return new WorkDirectory(created);
        } catch (IOException e) {
            throw UserError.usage("There is no place for data in " + parent + " (" + e + ").");
        }
    }

    public Path resolve(String name) {
        return path.resolve(name);
    }

    /** A file that comes with this program, as other programs can read it. */
    public Path extractResource(String name) {
        try (InputStream resource = WorkDirectory.class.getResourceAsStream("/io/trivet/benchmark/" + name)) {
            Path file = resolve(name);
            Files.write(file, resource.readAllBytes());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Integer> freePorts(int lowest, int count) {
        return IntStream.range(lowest, lowest + 1_000)
                .filter(LocalPorts::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    @Override
    public void close() {
        try {
            FileTrees.delete(path);
        } catch (IOException e) {
            throw new UserError("Not all of " + path + " can be deleted (" + e + ").");
        }
    }
}
