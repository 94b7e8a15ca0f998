package io.trivet.system.cluster;

import io.trivet.local.tools.HttpAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Saves logs, status and metrics to a directory after a test has failed. */
final class FailureDiagnostics {
    private static final List<String> PATHS = List.of("/v1/cluster", "/v1/partitions?limit=1000", "/metrics");
    private static final int TIMEOUT_MILLIS = 3_000;

    private final Path location;

    FailureDiagnostics(Path location) throws IOException {
        this.location = Files.createDirectories(location);
    }

    void copy(String name, Path file) throws IOException {
        if (Files.exists(file)) {
            Files.copy(file, location.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    void saveStatus(NodeUnderTest node, HttpAccess access) throws IOException {
        for (String path : PATHS) {
            String name = node.name() + path.replace("/", "-").replaceFirst("\\?.*", "");
            try (InputStream body =
                    access.open(node.port(), path, TIMEOUT_MILLIS).getInputStream()) {
                Files.copy(body, location.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                Files.writeString(location.resolve(name), e.toString());
            }
        }
    }
}
