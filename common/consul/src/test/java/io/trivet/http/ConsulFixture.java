package io.trivet.http;

import io.trivet.audit.AuditLog;
import io.trivet.audit.AuditSettings;
import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.TokenVerifier;
import io.trivet.auth.UserDirectory;
import io.trivet.consul.ConsulApi;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.secure.Https;
import io.trivet.http.server.HttpAuditor;
import io.trivet.settings.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Adds Consul's port to an {@link HttpTestServer}, which is visible only in this package. */
abstract class ConsulFixture {
    static final String OPERATOR = SampleUsers.as(SampleUsers.OPERATOR);

    @TempDir
    Path directory;

    volatile UserDirectory users = SampleUsers.directory(SampleUsers.ALL);
    Optional<TokenVerifier> verifier = Optional.empty();
    HttpAuditor auditor;
    HttpTestServer server;
    int port;

    @BeforeEach
    void start() {
        auditor = new HttpAuditor(new AuditLog(
                new AuditSettings(directory.resolve("audit"), 1 << 20, 2), "w1", () -> 0, LimitRegistry.unread()));
        auditor.log().start();
        startServer(TestSettings.API);
    }

    void restartWith(HttpApiSettings settings) {
        server.close();
        startServer(settings);
    }

    void restartWithBatchSize(int bytes) {
        HttpApiSettings.Sizes usual = TestSettings.API.sizes();
        restartWith(TestSettings.with(
                new HttpApiSettings.Sizes(bytes, bytes, usual.page(), usual.line(), usual.headers())));
    }

    private void startServer(HttpApiSettings settings) {
        Authenticator authenticator = new Authenticator(Optional.empty(), Optional.of(() -> users), verifier, () -> 0);
        server =
                new HttpTestServer(settings, TestSettings.WATCH, authenticator, Optional.empty(), Optional.of(auditor));

        port = listen(Optional.empty());
    }

    int listen(Optional<Https> https) {
        Promise<HttpServer> listening = Promise.promise();
        server.run(() -> ConsulApi.createServer(server.api(), https, new HostPort("w1", 8500))
                .listen(0, "127.0.0.1")
                .onComplete(listening));
        return Waits.await(listening.future()).actualPort();
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.close();
        auditor.log().close(Duration.ofMinutes(1));
    }

    /** Sends the request as the operator, unless its headers or its query name another token. */
    RawHttpClient send(String method, String target, String body, String... headers) {
        String[] sent = headers.length == 0 ? new String[] {OPERATOR} : headers;
        return new RawHttpClient(port)
                .send(HttpTestServer.request(
                        method, "/v1/" + target, Bytes.utf8(body).array(), sent));
    }

    static RawHttpResponse answer(RawHttpClient client) {
        try (client) {
            return client.read();
        }
    }

    RawHttpResponse get(String target, String... headers) {
        return answer(send("GET", target, "", headers));
    }

    RawHttpResponse put(String target, String body, String... headers) {
        return answer(send("PUT", target, body, headers));
    }

    RawHttpResponse delete(String target) {
        return answer(send("DELETE", target, ""));
    }

    /** Unlike {@link #get}, this reads chunks, and throws if the response is incomplete. */
    JsonArray getStreamed(String target) throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + port + "/v1/" + target).toURL().openConnection();
        connection.setReadTimeout(20_000);
        try (InputStream body = connection.getInputStream()) {
            return new JsonArray(Buffer.buffer(body.readAllBytes()));
        }
    }

    JsonObject entry(String key) {
        return new JsonArray(get("kv/" + key).is(200).text()).getJsonObject(0);
    }

    static long index(RawHttpResponse response) {
        return Long.parseLong(response.header("x-consul-index").orElseThrow());
    }

    /** Creates a session that is due after 200 s. */
    String session(String behavior, int delaySeconds, String... headers) {
        String body = JsonObject.of("ttl", "100.0s", "Behavior", behavior, "LockDelay", delaySeconds)
                .encode();
        return put("session/create", body, headers).is(200).json().getString("ID");
    }

    String hold(String key, String behavior, int delaySeconds) {
        String id = session(behavior, delaySeconds);
        put("kv/" + key + "?acquire=" + id, "held").hasBody("true");
        return id;
    }

    void destroy(String id) {
        put("session/destroy/" + id, "").hasBody("true");
    }

    static String transaction(JsonObject... operations) {
        return new JsonArray(Stream.of(operations)
                        .map(each -> JsonObject.of("KV", each, "Node", null))
                        .toList())
                .encode();
    }

    static JsonObject operation(String verb, String key) {
        return JsonObject.of("Verb", verb, "Key", key, "Value", "dg==", "Namespace", "");
    }

    /** Sends a request, and delays its first matching operation until the other steps have run. */
    RawHttpResponse interrupt(Supplier<RawHttpClient> request, Predicate<Operation> before, Runnable steps) {
        Promise<OperationId> delayed = Promise.promise();
        Promise<Void> resumed = Promise.promise();
        server.workers.gate = operation -> {
            if (before.test(operation)) {
                delayed.tryComplete(operation.id());
            }
            return operation.id().equals(delayed.future().result()) ? resumed.future() : Future.succeededFuture();
        };
        RawHttpClient client = request.get();
        Waits.await(delayed.future());
        steps.run();
        server.run(resumed::complete);
        return answer(client);
    }
}
