package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The launcher runs most commands with only trivet-quick.jar, but the other tests have all modules. */
final class QuickJarTest {
    private static final Pattern OTHER_MODULE =
            Pattern.compile("import (static )?io\\.trivet\\.(?!(api|certs|cli|client)\\.)");

    /** Their commands also get trivet.jar. HistoryCommand uses only a constant, which the compiler copies. */
    private static final String PERMITTED = """
            ApplyCommand BackupCommand BackupFileCommand BackupOutput ClusterFiles ClusterUsersEditor DeviceFlow
            ExpiryCheck ExportCommand HistoryCommand InitCommand LoginCommands RestoreCommand TeamsRestore UsersCommand
            """;

    @Test
    void quickCommandsUseOnlyTheModulesInTheirJar() throws IOException {
        Set<String> users = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (OTHER_MODULE.matcher(Files.readString(file)).find()) {
                    users.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        assertEquals(
                new TreeSet<>(Set.of(PERMITTED.split("\\s+"))),
                users,
                "Permit a class only if deploy/distribution/src/main/bin/trivet gives its command the large jars.");
    }
}
