package io.trivet.http;

import static io.trivet.auth.SampleUsers.LIMITED;
import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserRole;
import io.trivet.core.backup.BackupResponse;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests the limits of an operator who has only some prefixes, such as a team's lead. */
final class LimitedOperatorTest {
    private static final User READ_ONLY = SampleUsers.user("read-only", UserRole.OPERATOR, List.of(""), List.of());
    private static final UserDirectory USERS = SampleUsers.directory(List.of(LIMITED, OPERATOR, READ_ONLY));
    private static final HttpTestServer SERVER = new HttpTestServer(
                    TestSettings.API,
                    TestSettings.WATCH,
                    new Authenticator(Optional.empty(), Optional.of(() -> USERS), Optional.empty(), () -> 0))
            .withAllWorkersUp();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    private static RawHttpResponse keepHistory(String prefix, User user) {
        return SERVER.put("/v1/history-rules?prefix=" + prefix, "", as(user));
    }

    @Test
    void addsHistoryRulesUntilItsPrefixesHaveEight() {
        keepHistory("other", OPERATOR).is(200);
        IntStream.rangeClosed(1, 8)
                .forEach(i -> keepHistory("own-" + i, LIMITED).is(200));

        RawHttpResponse ninth = keepHistory("own-9", LIMITED);
        ninth.problem(409, "command-refused");
        assertTrue(ninth.text().contains("at most 8 history rules"), ninth::text);
        keepHistory("own-8&versions=2", LIMITED).is(200);

        SERVER.delete("/v1/history-rules?prefix=own-1", as(LIMITED)).is(204);
        keepHistory("own-9", LIMITED).is(200);
        keepHistory("own-1", OPERATOR).is(200);
    }

    @Test
    void needsAWritePrefixForARestore() {
        AtomicInteger raised = new AtomicInteger();
        SERVER.backups = (request, timeout) -> {
            raised.incrementAndGet();
            return Future.succeededFuture(BackupResponse.of(BackupResponse.Status.DONE));
        };

        SERVER.post("/v1/restore", as(READ_ONLY)).problem(403, "key-not-allowed");
        assertEquals(0, raised.get());
        SERVER.post("/v1/restore", as(LIMITED)).is(200);
        assertEquals(FakeAdminCluster.MAP.partitions().size(), raised.get());
    }
}
