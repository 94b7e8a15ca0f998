package io.trivet.system.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.Waits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A real S3 server with the bucket "backups". Without the program {@code minio}, the test is skipped. */
public final class MinioServer implements AutoCloseable {
    private static final String USER = "trivet";
    private static final String PASSWORD = "only-for-this-test";

    private final Path data;
    private final String url;
    private final Process process;

    public MinioServer(Path directory) throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.isExecutable(Path.of(bin, "minio"))),
                "This test needs the program minio on the PATH.");
        data = directory.resolve("minio");
        Files.createDirectories(data.resolve("backups"));
        String address;
        try (ServerSocket free = new ServerSocket(0)) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        url = "http://" + address;
        ProcessBuilder builder = new ProcessBuilder("minio", "server", "--address", address, data.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("minio.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        directory.toString(),
                        "MINIO_ROOT_USER",
                        USER,
                        "MINIO_ROOT_PASSWORD",
                        PASSWORD,
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off"));
        process = builder.start();
    }

    /** Waits for the server, and returns the variables that a client needs. */
    public Map<String, String> awaitReady() {
        Waits.awaitInCluster(this::isReady);
        return Map.of("AWS_ENDPOINT_URL", url, "AWS_ACCESS_KEY_ID", USER, "AWS_SECRET_ACCESS_KEY", PASSWORD);
    }

    private boolean isReady() {
        try {
            HttpURLConnection health = (HttpURLConnection)
                    URI.create(url + "/minio/health/cluster").toURL().openConnection();
            health.setReadTimeout(5_000);
            return health.getResponseCode() == 200;
        } catch (IOException notListening) {
            return false;
        }
    }

    public boolean hasUnfinishedUploads() throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve(".minio.sys/multipart"))) {
            return files.anyMatch(Files::isRegularFile);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
