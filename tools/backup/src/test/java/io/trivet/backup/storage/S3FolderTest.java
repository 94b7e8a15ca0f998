package io.trivet.backup.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** A broken or hostile server must cause an error that names the server, and never blames the backup. */
@ExtendWith(VertxExtension.class)
class S3FolderTest {
    private volatile Handler<HttpServerResponse> answer;
    private String url;
    private BackupFolder folder;

    @BeforeEach
    void start(Vertx vertx) {
        url = "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(request -> answer.handle(request.response()))
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        folder = new S3Folder(
                "b", "dir/", Map.of("AWS_ENDPOINT_URL", url, "AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "s"));
    }

    private void assertRefused(Executable call) {
        String message = assertThrows(IOException.class, call).getMessage();
        assertTrue(message.startsWith(url + "/b answers "), message);
    }

    private void listing(String content) {
        answer = response -> response.end("<ListBucketResult>" + content + "</ListBucketResult>");
    }

    @Test
    void refusesAListThatIsMalformedOrIncomplete() throws IOException {
        String complete = "<IsTruncated>false</IsTruncated>";
        listing(complete + "<Contents><Key>dir/a</Key></Contents>");
        assertEquals(List.of("a"), folder.list());

        for (String content : List.of(
                "",
                complete + "<Contents/>",
                complete + "<Contents><Key>x</Key></Contents>",
                "<IsTruncated>true</IsTruncated>",
                "<a>".repeat(200_000),
                complete + "<a/>".repeat(1_100_000))) {
            listing(content);
            assertRefused(folder::list);
        }
    }

    @Test
    void endsAnEndlessList() {
        // The list does end at last, so that this test cannot hang.
        AtomicInteger pages = new AtomicInteger();
        answer = response -> response.end("<ListBucketResult><IsTruncated>" + (pages.incrementAndGet() < 100)
                + "</IsTruncated><NextContinuationToken>t</NextContinuationToken><Contents><Key>dir/"
                + "x".repeat(1 << 20) + "</Key></Contents></ListBucketResult>");

        assertRefused(folder::list);
    }

    @Test
    void refusesOtherBytesThanTheRequestedOnes() throws IOException {
        answer = response -> response.setStatusCode(206)
                .putHeader("Content-Range", "bytes 4-7/20")
                .end("abcd");
        assertEquals(20, folder.read("a", 4, 4).fileBytes());
        assertRefused(() -> folder.read("a", 8, 4));
        assertRefused(() -> folder.read("a", 4, 8));

        answer = response -> response.end("abcd");
        assertEquals(4, folder.read("a", 0, 8).fileBytes());
        assertRefused(() -> folder.read("a", 4, 4));
    }

    @Test
    void endsAHugeResponseAndAsksAgain() throws IOException {
        answer = huge -> {
            answer = response -> response.end("abcd");
            huge.end("x".repeat(17 << 20));
        };

        assertEquals(4, folder.read("a", 0, 8).fileBytes());
    }

    @Test
    void refusesAnUploadWithoutAnId() {
        answer = response -> response.end("<InitiateMultipartUploadResult/>");

        assertRefused(() -> folder.create("a", 0));
    }

    @Test
    void doesNotRepeatAnInvalidSessionToken() {
        Map<String, String> environment = Map.of(
                "AWS_ENDPOINT_URL",
                url,
                "AWS_ACCESS_KEY_ID",
                "a",
                "AWS_SECRET_ACCESS_KEY",
                "s",
                "AWS_SESSION_TOKEN",
                "s3cret\nrest");
        Exception failure = assertThrows(Exception.class, () -> new S3Folder("b", "dir/", environment).list());
        assertEquals("AWS_SESSION_TOKEN must be one line of ASCII text.", failure.getMessage());
    }
}
