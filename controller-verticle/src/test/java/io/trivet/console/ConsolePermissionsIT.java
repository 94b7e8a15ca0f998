package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.SampleUsers;
import io.trivet.auth.User;
import io.trivet.auth.UserRole;
import io.trivet.core.upgrade.Release;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.Route;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.node.ClusterNode;
import io.trivet.node.NoLineages;
import io.trivet.scheduler.NodeLoop;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.GatewayServer;
import io.trivet.server.ServerSettings;
import io.trivet.settings.Configuration;
import io.trivet.transport.cluster.ClusterConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Calls every console route as every kind of user. The node has a real users file, but joins no cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@ExtendWith(VertxExtension.class)
final class ConsolePermissionsIT {
    private static final Map<String, String> ALLOWED_USERS = Map.of(
            "/console/about", "viewer auditor limited operator",
            "/console/events", "viewer auditor limited operator",
            "/console/key?key=own-a", "viewer auditor limited operator",
            "/console/key?key=other-a", "auditor operator");
    private static final String FAULT_KEY = "key-of-the-fault-server";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Path usersFile;
    private GatewayServer server;
    private List<Route> apiRoutes;

    @BeforeAll
    void start(Vertx vertx, @TempDir Path directory) throws IOException, TimeoutException {
        List<User> users = new ArrayList<>(SampleUsers.ALL);
        users.add(User.of("temporary", UserRole.OPERATOR, Optional.empty(), Optional.empty()));
        usersFile = Files.writeString(directory.resolve("users.json"), SampleUsers.json(users));
        vertx.deployVerticle(context -> listen(vertx)).await(60, TimeUnit.SECONDS);
    }

    private Future<Void> listen(Vertx vertx) {
        JsonObject json = JsonObject.of("NAME", "c1", "HTTP_PORT", 0, "USERS_FILE", usersFile.toString());
        ServerSettings settings = ServerSettings.read(Configuration.read(json, Map.of(), ServerSettings.groupsWith()));
        NodeLoop scheduler = VertxScheduler.forCurrentEventLoop(vertx);
        ClusterConnection connection = new ClusterConnection(vertx, "c1", settings.cluster());
        ClusterMembership membership =
                new ClusterMembership("c1", Release.OWN, scheduler, connection, ProcessExit::halt);
        ClusterNode node = new ClusterNode(settings.ofNode(ClusterNode.NO_LANES), membership, new NoLineages());
        server = new GatewayServer(vertx, settings, connection, node, Future::succeededFuture);
        apiRoutes = server.mainLoop().routes().all();
        ConsoleSettings console = new ConsoleSettings(
                Optional.of(URI.create("http://127.0.0.1:1")), Optional.of(FAULT_KEY), Optional.empty());
        new Console(vertx, server, console, scheduler).start();
        return server.loadFiles().compose(loaded -> server.listen());
    }

    private HttpResponse<Stream<String>> get(String target, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.localUrl() + target));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.sendAsync(request.build(), BodyHandlers.ofLines())
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    private int status(String target, String token) {
        HttpResponse<Stream<String>> response = get(target, token);
        response.body().close();
        return response.statusCode();
    }

    @Test
    void everyRouteIsListed() {
        assertEquals(
                server.mainLoop().routes().all().stream()
                        .filter(route -> !apiRoutes.contains(route))
                        .map(route -> route.method() + " " + route.path())
                        .collect(Collectors.toSet()),
                ALLOWED_USERS.keySet().stream()
                        .map(target -> "GET " + target.split("\\?")[0])
                        .collect(Collectors.toSet()));
        ApiRouter routes = server.mainLoop().routes();
        Set<String> checked =
                routes.all().stream().map(route -> route.path().toString()).collect(Collectors.toSet());
        assertEquals(
                3,
                routes.router().getRoutes().stream()
                        .filter(route -> !checked.contains(route.getName()))
                        .count(),
                "the only further routes are for the page, its files and unknown paths");
        assertEquals(200, status("/", ""));
        assertEquals(200, status("/console/js/main.js", ""));
    }

    @Test
    void servesOnlyTheAllowedUsers() {
        ALLOWED_USERS.forEach((target, allowed) -> {
            assertEquals(401, status(target, ""), target);
            // Without a cluster map, an allowed request for a key gets 503.
            int served = target.startsWith("/console/key") ? 503 : 200;
            SampleUsers.ALL.forEach(user -> assertEquals(
                    allowed.contains(user.name()) ? served : 403, status(target, user.name()), target + " " + user));
        });
    }

    @Test
    void onlyOperatorsWithAllKeysGetTheKeyOfTheFaultServer() {
        SampleUsers.ALL.forEach(user -> assertEquals(
                user == SampleUsers.OPERATOR,
                get("/console/about", user.name()).body().anyMatch(line -> line.contains(FAULT_KEY))));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void removingAnOperatorEndsTheStreamAndTheProbes() throws IOException {
        try (Stream<String> operator = get("/console/events", "temporary").body();
                Stream<String> viewer = get("/console/events", "auditor").body()) {
            Iterator<String> updates = viewer.iterator();
            awaitProbing(updates, true);
            Files.writeString(usersFile, SampleUsers.json(SampleUsers.ALL));
            assertTrue(operator.count() > 0);
            assertEquals(401, status("/console/events", "temporary"));
            awaitProbing(updates, false);
        }
    }

    private static void awaitProbing(Iterator<String> lines, boolean expected) {
        boolean found = false;
        while (!found) {
            found = lines.next().equals("event: probing") && lines.next().equals("data: " + expected);
        }
    }
}
