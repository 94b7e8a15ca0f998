package io.trivet.local.cluster;

import io.trivet.local.tools.UserError;
import io.trivet.postgres.ProcessControl;
import io.trivet.settings.Configuration;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts processes that outlive the command, and finds them again. Each has a directory with its PID file and log. */
public final class BackgroundLauncher {
    /** Ignores the signals that a terminal sends to its whole process group, so that only our commands stop it. */
    private static final String WRAPPER_SCRIPT =
            "trap '' HUP INT TSTP; echo $$ >pid.half && mv pid.half pid && exec \"$@\"";

    private BackgroundLauncher() {}

    static Path pidFile(Path directory) {
        return directory.resolve("pid");
    }

    static Path log(Path directory) {
        return directory.resolve("log");
    }

    /** Only the owner can enter the directory, because the settings in it contain secrets. */
    static void createDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns a warning if the environment has settings, because {@link #start} does not pass them on. */
    public static Optional<String> ignoredSettingsWarning(Map<String, String> environment, Path settingsFile) {
        return environment.keySet().stream()
                .filter(name -> Configuration.isSettingVariable(name)
                        && !environment.get(name).isBlank())
                .sorted()
                .reduce((first, second) -> first + ", " + second)
                .map(names -> "Warning: a local cluster ignores " + names + ". Put settings into " + settingsFile
                        + " instead.");
    }

    static void start(Path directory, List<String> command) throws IOException {
        List<String> wrapped = new ArrayList<>(List.of("sh", "-c", WRAPPER_SCRIPT, "sh"));
        wrapped.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(wrapped)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(directory).toFile()));
        // These variables would override the settings file of every node with the same values.
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        writePid(builder.start().pid(), directory);
    }

    /** The wrapper writes the same file, but may not have run yet. Other commands can read the file at any time. */
    private static void writePid(long pid, Path directory) throws IOException {
        Path staging = Files.writeString(directory.resolve("pid.new"), Long.toString(pid));
        Files.move(staging, pidFile(directory), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the directory's process if it is alive and its command line contains the marker. */
    static Optional<ProcessControl> find(Path directory, String marker) {
        Path file = pidFile(directory);
        try {
            // A power failure can leave the file empty.
            if (!Files.exists(file) || Files.size(file) == 0) {
                return Optional.empty();
            }
            long pid = Long.parseLong(Files.readString(file).strip());
            return Optional.of(new ProcessControl(pid, marker)).filter(ProcessControl::isAlive);
        } catch (IOException | NumberFormatException e) {
            throw new UserError("Cannot read " + file + " (" + e + ").");
        }
    }
}
