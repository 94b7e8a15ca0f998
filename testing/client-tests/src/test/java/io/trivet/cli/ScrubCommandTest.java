package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.http.HttpServer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ScrubCommandTest {
    /** The worker's report of the damage can be lost, so the steps of the scrub must be enough. */
    @Test
    void namesAWorkerWithUnrepairableRowsThatTheStatusLacks() {
        String step = """
                {"rows": 9, "keys_in_doubt": 0, "unchecked": [], "unrepairable": ["w2"],
                 "partitions_done": 1, "partitions": 1}""";
        HttpServer node = CliRun.RUNTIME
                .vertx()
                .createHttpServer()
                .requestHandler(request ->
                        request.response().end(request.path().equals("/v1/scrub") ? step : "{\"nodes\": []}"))
                .listen(0, "127.0.0.1")
                .await();
        try {
            CliRun run = CliRun.of("http://127.0.0.1:" + node.actualPort(), "", new byte[0], "scrub")
                    .exits(8);
            assertEquals("""
                    Rows checked   9
                    Not checked    none
                    Keys in doubt  0
                    Not repaired   rows on w2, which needs 'trivet refill'
                    """, new String(run.bytes(), StandardCharsets.UTF_8));
        } finally {
            node.close().await();
        }
    }
}
