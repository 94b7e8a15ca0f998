package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Calls a cluster through a real nginx, with the configuration of the how-to page. */
@ExtendWith(TrivetExtension.class)
class NginxIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String KEY = "nginx//../a";

    /** Keeps all files in one directory, and compresses JSON, as many installations do. */
    private static final String MAIN_CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
                access_log off;
                client_body_temp_path tmp;
                proxy_temp_path tmp;
                fastcgi_temp_path tmp;
                uwsgi_temp_path tmp;
                scgi_temp_path tmp;
                gzip on;
                gzip_min_length 0;
                gzip_types application/json;
                %s
            }
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String node;

    @TempDir
    private Path directory;

    private String address;
    private Process nginx;

    NginxIT(TrivetCluster cluster) {
        node = URI.create(cluster.url("w1")).getAuthority();
    }

    @AfterEach
    void stopNginx() throws InterruptedException {
        if (nginx != null) {
            nginx.destroyForcibly().waitFor();
        }
    }

    @Test
    void theDocumentedConfigurationServesWatchesAndConditionalWrites() throws Exception {
        startNginx(documentedBlock());
        assertWatchSeesAPut();
        assertEquals(200, readAndReplace().statusCode());
    }

    @Test
    void aWatchIsNotBufferedWithHttp10() throws Exception {
        startNginx(documentedBlock().replace("proxy_http_version 1.1;", "proxy_http_version 1.0;"));
        assertWatchSeesAPut();
    }

    @Test
    void aConditionalWriteNamesCompressionAsTheCauseOfItsFailure() throws Exception {
        startNginx(documentedBlock().replace("gzip off;", ""));
        put(request("/v1/kv/" + KEY));
        HttpResponse<String> refusal = readAndReplace();
        assertEquals(400, refusal.statusCode());
        assertTrue(refusal.body().contains("compression"), refusal.body());
    }

    private static String documentedBlock() throws IOException {
        String page = Files.readString(TestRun.ROOT.resolve("docs/how-to/call-from-a-program.md"));
        return page.split("```nginx")[1].split("```")[0];
    }

    private void startNginx(String block) throws Exception {
        ExternalPrograms.assumeWorks("nginx", "-e", "stderr", "-v");
        try (ServerSocket free = new ServerSocket(0)) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        String local = block.replace("listen 8080", "listen " + address).replaceAll("10\\.0\\.0\\.\\d:8000", node);
        Files.writeString(directory.resolve("nginx.conf"), MAIN_CONFIGURATION.formatted(local));
        nginx = new ProcessBuilder("nginx", "-e", "stderr", "-p", directory.toString(), "-c", "nginx.conf")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Waits.within(LIMIT)
                .failFast("nginx has exited", () -> !nginx.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(request("/health/ready")).statusCode() == 200);
    }

    private void assertWatchSeesAPut() throws Exception {
        StringBuffer events = new StringBuffer();
        http.sendAsync(
                request("/v1/watch?prefix=nginx/").build(),
                BodyHandlers.ofByteArrayConsumer(
                        chunk -> chunk.ifPresent(bytes -> events.append(new String(bytes, StandardCharsets.UTF_8)))));
        Waits.within(LIMIT).until(events::toString, text -> text.contains("event: ready"));
        assertEquals(201, put(request("/v1/kv/" + KEY)).statusCode());
        Waits.within(LIMIT).until(events::toString, text -> text.contains(KEY));
    }

    private HttpResponse<String> readAndReplace() throws Exception {
        HttpResponse<String> read = send(request("/v1/kv/" + KEY).header("Accept-Encoding", "gzip"));
        String etag = read.headers().firstValue("ETag").orElseThrow();
        return put(request("/v1/kv/" + KEY).header("If-Match", etag));
    }

    private HttpResponse<String> put(HttpRequest.Builder request) throws Exception {
        return send(request.header("Content-Type", "application/json").PUT(BodyPublishers.ofString("[1]")));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.timeout(LIMIT).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
    }
}
