package io.trivet.http;

import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserRole;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.topology.StoredUsers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls every route as every kind of user, with a key inside and a key outside the user's prefixes. */
final class RoutePermissionsTest {
    private static final String EVERYONE = "client reader writer viewer auditor limited operator backup";
    private static final String VALUE = "7070707070";
    private static final String LEASE = UUID.randomUUID().toString();
    private static final User SITE = SampleUsers.user("site", UserRole.SITE, List.of(), List.of());
    private static final List<User> ALL =
            Stream.concat(SampleUsers.ALL.stream(), Stream.of(SITE)).toList();
    private static final UserDirectory USERS = SampleUsers.directory(ALL);
    private static final Authenticator AUTHENTICATOR =
            new Authenticator(Optional.empty(), Optional.of(() -> USERS), Optional.empty(), () -> 0);
    private static final HttpTestServer SERVER =
            new HttpTestServer(TestSettings.API, TestSettings.WATCH, AUTHENTICATOR).withAllWorkersUp();
    private static final Map<Bytes, KeyState> STORED = new HashMap<>();

    /** Each line has a rule, a method, a target and an optional body. */
    private static final String REQUESTS = """
            READ GET /v1/kv/{key}
            READ GET /v1/kv/{key}?wait=30s
            READ GET /v1/kv/{key}?consistency=local&worker=w2
            WRITE PUT /v1/kv/{key} new
            WRITE DELETE /v1/kv/{key}
            WRITE POST /v1/kv/{key}?touch&ttl=1h
            READ_WRITE POST /v1/kv/{key}?increment=0
            READ_WRITE POST /v1/kv/{key}/increment
            READ_WRITE POST /v1/kv/{key}/increment?increment=1
            READ GET /v1/kv?prefix={key}&values=true
            READ GET /v1/kv?prefix={key}&consistency=snapshot&wait=30s
            READ GET /v1/kv?prefix={key}&consistency=snapshot&delimiter=/
            READ_ALL GET /v1/kv?start={key}&end={key}0
            READ_ALL GET /v1/kv?prefix=own
            READ_ALL GET /v1/kv
            READ GET /v1/count?prefix={key}
            READ_WRITE DELETE /v1/kv?prefix={key}
            READ_WRITE POST /v1/locks/{name}?prefix={key}/&permits=2
            WRITE PUT /v1/locks/{name}?prefix={key}/&lease_id={lease}
            WRITE DELETE /v1/locks/{name}?prefix={key}/&lease_id={lease}
            READ GET /v1/locks/{name}?prefix={key}/
            READ GET /v1/locks?prefix={key}/
            READ_WRITE POST /v1/batch {"operations":[{"op":"increment","key":"{key}"}]}
            READ POST /v1/batch {"operations":[{"op":"get","key":"{key}"}]}
            WRITE POST /v1/batch {"operations":[{"op":"put","key":"{key}","value":{"text":"new"}}]}
            WRITE POST /v1/batch {"operations":[{"op":"delete","key":"own-a"},{"op":"delete","key":"{key}"}]}
            WRITE POST /v1/batch {"operations":[{"op":"restore","key":"{key}","value":{"text":"new"},"version":3}]}
            READ POST /v1/txn {"operations":[{"op":"get","key":"{key}"}]}
            READ POST /v1/txn {"conditions":[{"key":"{key}","if_match":"*"}]}
            READ POST /v1/txn {"conditions":[{"lock":"job","prefix":"{key}/","lease":"{lease}"}]}
            WRITE POST /v1/txn {"operations":[{"op":"delete","key":"own-b"},{"op":"delete","key":"{key}"}]}
            READ_WRITE POST /v1/txn {"operations":[{"op":"increment","key":"{key}"}]}
            READ GET /v1/history/{key}
            READ GET /v1/undo?key={key}
            READ GET /v1/undo?prefix={key}&to=1ms
            READ_WRITE POST /v1/batch {"operations":[{"op":"revert","key":"{key}","from":1,"to":0}]}
            ADMIN_OF_KEY DELETE /v1/history/{key}
            ADMIN_OF_KEY PUT /v1/history-rules?prefix={key}
            ADMIN_OF_KEY DELETE /v1/history-rules?prefix={key}
            ANY_BACKUP GET /v1/history-rules
            READ GET /v1/watch?prefix={key}
            READ_ALL GET /v1/watch
            READ GET /kv/{key}
            READ GET /kv/{key}?consistency=local&worker=w2
            WRITE PUT /kv/{key} {"value":1}
            WRITE DELETE /kv/{key}
            READ GET /kv?key={key}
            WRITE PUT /kv {"key":"{key}","value":1}
            WRITE DELETE /kv?key={key}
            READ_ALL GET /keys?worker=w2
            READ_ALL GET /api/kv/worker/{id}
            READ GET /api/kv/{key}
            READ GET /api/kv/{key}?consistency=local&worker=w2
            WRITE PUT /api/kv/{key} new
            WRITE POST /api/kv/{key} new
            ANY_USER GET /api/kv/workers
            ANY_USER GET /nodes
            ANY_USER GET /workers
            ANY_USER GET /v1/cluster
            ANY_USER GET /v1/workers
            ANY_USER GET /v1/workers/{id}
            ANY_USER GET /v1/partitions
            ANY_USER GET /v1/routing
            ANY_USER GET /v1/mapping?key={key}
            ANY_USER GET /mapping?key={key}
            ANY_USER GET /map?key={key}
            ANY_USER GET /v1/whoami
            ANY_USER GET /v1/quotas
            DIAGNOSIS GET /v1/diagnosis
            DIAGNOSIS GET /v1/activity
            MONITOR GET /status
            MONITOR GET /metrics
            ADMIN GET /v1/report
            ADMIN PUT /v1/quotas?prefix={key}&max_keys=1
            ADMIN DELETE /v1/quotas?prefix={key}
            BACKUP_ALL GET /v1/users
            ADMIN PUT /v1/users?version=0 {"users":[],"removed":[]}
            ADMIN POST /v1/workers/{id}/drain
            ADMIN POST /v1/workers/{id}/undrain
            ADMIN DELETE /v1/workers/{id}
            BACKUP GET /v1/backup?prefix={key}
            BACKUP_ALL GET /v1/backup
            BACKUP_ALL POST /v1/backup/done
            ANY_OPERATOR POST /v1/restore
            ADMIN POST /v1/restore?plan_version=1
            ADMIN POST /v1/scrub
            ADMIN POST /v1/scrub/resolve
            MONITOR GET /v1/sites
            ADMIN PUT /v1/sites/plan?site=a {"sites":{"a":["http://a"]},"prefixes":{"{sibling}":{}}}
            ADMIN DELETE /v1/sites/plan
            LINK GET /v1/sites/offer?format=1
            LINK POST /v1/sites/pull
            ADMIN POST /v1/rebalance
            ADMIN POST /rebalance
            ADMIN POST /v1/upgrade/finalize
            ADMIN POST /v1/recover {"lost":["w4"]}
            PUBLIC GET /health
            PUBLIC GET /health/live
            PUBLIC GET /health/ready
            PUBLIC GET /openapi.yaml
            ADMIN POST /v1/leave
            """;

    /** The users who are allowed for the key {@code own-a}, and for the key {@code other-a}. */
    private enum Rule {
        PUBLIC(EVERYONE + " site", EVERYONE + " site"),
        ANY_USER(EVERYONE, EVERYONE),
        MONITOR("viewer auditor limited operator", "viewer auditor limited operator"),
        DIAGNOSIS("viewer auditor limited operator backup", "viewer auditor limited operator backup"),
        ANY_OPERATOR("limited operator", "limited operator"),
        READ("client reader viewer auditor limited operator backup", "auditor operator backup"),
        ADMIN("operator", "operator"),
        ADMIN_OF_KEY("limited operator", "operator"),
        LINK("limited operator site", "limited operator site"),
        READ_ALL("auditor operator backup", "auditor operator backup"),
        BACKUP("limited operator backup", "operator backup"),
        ANY_BACKUP("limited operator backup", "limited operator backup"),
        BACKUP_ALL("operator backup", "operator backup"),
        WRITE("client writer limited operator", "operator"),
        READ_WRITE("client limited operator", "operator");

        private final Map<String, String> allowed;

        Rule(String own, String other) {
            allowed = Map.of("own-a", own, "other-a", other);
        }
    }

    private record Sample(Rule rule, String method, String target, String body) {
        RawHttpResponse send(String key, String... headers) {
            String path = target.replace("{key}", key)
                    .replace("{id}", "w4")
                    .replace("{name}", "job")
                    .replace("{lease}", LEASE);
            byte[] content = body.replace("{key}", key)
                    .replace("{sibling}", key.replace("-a", "-z"))
                    .replace("{lease}", LEASE)
                    .getBytes(StandardCharsets.UTF_8);
            try (RawHttpClient client = SERVER.connect()) {
                client.send(HttpTestServer.request(method, path, content, headers));
                return method.equals("HEAD") || path.matches("/v1/(watch|backup)([?].*)?")
                        ? client.readHead()
                        : client.read();
            }
        }
    }

    private static Stream<Sample> samples() {
        return REQUESTS.lines()
                .map(line -> line.split(" "))
                .map(parts -> new Sample(Rule.valueOf(parts[0]), parts[1], parts[2], parts.length > 3 ? parts[3] : ""));
    }

    static Stream<Sample> samplesWithHead() {
        return samples()
                .flatMap(sample -> sample.method.equals("GET")
                        ? Stream.of(sample, new Sample(sample.rule, "HEAD", sample.target, ""))
                        : Stream.of(sample));
    }

    @BeforeAll
    static void storeKeys() {
        AUTHENTICATOR.useCluster(StoredUsers.NONE);
        for (String key : List.of("own-a", "other-a")) {
            SERVER.put("/v1/kv/" + key, VALUE, as(OPERATOR)).is(201);
            SERVER.put("/v1/history-rules?prefix=" + key, "", as(OPERATOR)).is(200);
            SERVER.post(
                            "/v1/locks/job?permits=2&lease=1h&prefix=" + key + "/",
                            as(OPERATOR),
                            "Idempotency-Key: " + LEASE)
                    .is(200);
        }
        STORED.putAll(SERVER.workers.states);
    }

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @Test
    void everyRouteIsListed() {
        assertEquals(
                SERVER.api().routes().all().stream()
                        .map(route -> route.method() + " " + route.path())
                        .sorted()
                        .toList(),
                samples()
                        .map(sample -> sample.method + " " + sample.target.split("\\?")[0])
                        .distinct()
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("samplesWithHead")
    void servesOnlyTheAllowedUsers(Sample sample) {
        sample.rule.allowed.forEach((key, allowed) -> {
            if (sample.rule == Rule.PUBLIC) {
                sample.send(key).is(200);
            } else {
                assertRefused(401, sample, key);
                assertRefused(401, sample, key, "Authorization: Bearer wrong");
            }
            for (User user : ALL) {
                if (allowed.contains(user.name())) {
                    restoreKeys();
                    RawHttpResponse response = sample.send(key, as(user));
                    boolean asksToConfirm = sample.target.equals("/v1/recover") && response.status() == 409;
                    boolean lacksEmergencyOperator = sample.target.startsWith("/v1/users?") && response.status() == 409;
                    boolean lacksBody = sample.target.equals("/v1/sites/pull") && response.status() == 400;
                    assertTrue(
                            response.status() / 100 == 2 || asksToConfirm || lacksBody || lacksEmergencyOperator,
                            () -> user + ": " + response.text());
                    assertFalse(user == SampleUsers.WRITER && response.text().contains(VALUE));
                } else {
                    assertRefused(403, sample, key, as(user));
                }
            }
        });
    }

    private static void assertRefused(int status, Sample sample, String key, String... headers) {
        restoreKeys();
        List<Object> before = state();
        RawHttpResponse response = sample.send(key, headers);
        assertEquals(status, response.status(), () -> key + " " + List.of(headers));
        assertFalse(response.hasNo("etag").text().contains(VALUE));
        assertEquals(before, state());
    }

    private static void restoreKeys() {
        SERVER.workers.states.clear();
        SERVER.workers.states.putAll(STORED);
    }

    private static List<Object> state() {
        return List.of(Map.copyOf(SERVER.workers.states), SERVER.cluster.commands.size(), SERVER.cluster.isLeaving());
    }
}
