package io.trivet.client;

import static io.trivet.client.ScriptedNode.DISCONNECT;
import static io.trivet.client.ScriptedNode.problemJson;
import static io.trivet.client.ScriptedNode.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AdminCommandRetryTest extends ScriptedClientFixture {
    private static final Handler<HttpServerRequest> CLUSTER = status(200, "{\"map_version\":3}");
    private static final Handler<HttpServerRequest> OUTDATED = status(
            409, problemJson(409, "command-outdated").put("map_version", 5).encode());
    private static final String REFUSAL = "Not yet. Nothing was changed. Upgrade w2 (2.0.0) first.";
    private static final Handler<HttpServerRequest> REFUSED = status(
            409, problemJson(409, "command-refused").put("detail", REFUSAL).encode());

    @Test
    void everyAttemptNamesTheMapVersionThatTheCallHasSeen() {
        ScriptedNode node = node(CLUSTER, DISCONNECT, OUTDATED, status(202, "{\"map_version\":6}"));
        assertEquals(6, clientOf(node).admin().drain("w4").await().getInteger("map_version"));
        assertEquals(
                List.of("3", "3", "5"),
                node.calls.stream()
                        .skip(1)
                        .map(call -> call.getParam("map_version"))
                        .toList());
    }

    @Test
    void anAttemptInDoubtStaysInDoubtWithANewVersion() {
        ScriptedNode node = node(CLUSTER, DISCONNECT, OUTDATED, REFUSED);
        String message = assertThrows(
                        OutcomeUnknownException.class, clientOf(node).admin().remove("w4")::await)
                .getMessage();
        assertTrue(message.endsWith("Not yet. Upgrade w2 (2.0.0) first."), message);
    }

    @Test
    void aRefusalOfTheFirstAttemptIsNotDone() {
        TrivetAdmin admin = clientOf(node(REFUSED)).admin();
        assertEquals(
                REFUSAL,
                assertThrows(NotDoneException.class, admin.finalizeUpgrade()::await)
                        .getMessage());
    }

    @Test
    void allVersionsShareOneTimeout() {
        options.setTimeout(Duration.ofMillis(600));
        assertThrows(
                TrivetException.class, clientOf(node(CLUSTER, OUTDATED)).admin().undrain("w4")::await);
    }
}
