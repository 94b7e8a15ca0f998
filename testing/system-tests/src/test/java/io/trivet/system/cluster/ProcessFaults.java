package io.trivet.system.cluster;

import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Accesses the processes of a local cluster directly, for faults that deploy/local is too slow for or lacks. */
final class ProcessFaults {
    /** Exists only on Linux. */
    static final Path PRLIMIT = Path.of("/usr/bin/prlimit");

    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(10));

    private ProcessFaults() {}

    /** Returns the node or PostgreSQL server that is running in the directory. */
    static Optional<ProcessControl> process(Path directory) {
        if (directory.getFileName().toString().startsWith("pg")) {
            return postgres(directory).process();
        }
        Path file = directory.resolve("pid");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            long pid = Long.parseLong(Files.readString(file).strip());
            return Optional.of(new ProcessControl(
                            pid, directory.resolve("node.json").toString()))
                    .filter(ProcessControl::isAlive);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The directory may be a {@code DATA_DIR}. */
    static PostgresServer postgres(Path directory) {
        Path own = OwnPostgres.home(directory);
        return PostgresServer.in(Files.exists(own) ? own : directory);
    }

    /** Imitates a full disk with a file size limit of 8 KiB. New child processes inherit the limit. */
    static void setDiskFull(Path directory, boolean full) {
        process(directory).ifPresent(process -> process.processTree().forEach(pid -> limitFileSize(pid, full)));
    }

    private static void limitFileSize(long pid, boolean full) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            List<String> command = asOwner(process);
            command.addAll(List.of(
                    PRLIMIT.toString(), "--pid", Long.toString(pid), full ? "--fsize=8192:" : "--fsize=unlimited:"));
            SHELL.run(command);
        } catch (IOException | AssertionError e) {
            // Ignore the error only if the process has exited, as a PostgreSQL backend may at any time.
            if (Files.exists(process)) {
                throw new AssertionError("Cannot set the file size limit of process " + pid + ".", e);
            }
        }
    }

    /** In many containers, even root cannot change the limits of another user's process. */
    private static List<String> asOwner(Path process) throws IOException {
        Object user = Files.getAttribute(process, "unix:uid");
        Object group = Files.getAttribute(process, "unix:gid");
        return user.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))
                ? new ArrayList<>()
                : new ArrayList<>(List.of("setpriv", "--reuid=" + user, "--regid=" + group, "--clear-groups", "--"));
    }
}
