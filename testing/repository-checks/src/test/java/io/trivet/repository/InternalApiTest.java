package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Any update of Vert.x, Netty, Hazelcast or the JDK can break a use of its internal APIs, so few classes use them. */
class InternalApiTest {
    private static final Pattern INTERNAL_API = Pattern.compile(String.join(
            "|",
            "\\b(io\\.vertx|io\\.netty|com\\.hazelcast|jdk)(\\.\\w+)*\\.(impl|internal)\\.",
            "(?<!com\\.)\\bsun\\.\\w",
            "\\bjava\\.lang\\.reflect\\.(?!(Parameterized)?Type;)",
            "\\b(setAccessible|trySetAccessible|privateLookupIn)\\("));

    /** Each line has a class, and what it needs that no public API offers. */
    private static final String PERMITTED = """
            BoundedPacketDecoder      limits the size of Hazelcast's packets
            BusFrameDecoder           allocates frames that Vert.x takes over without a copy
            ContextFutures            creates futures on the caller's context, and a context that never closes
            HazelcastPortGuard        adds TLS and limits to Hazelcast's port, and sees the nodes that it refuses
            HazelcastTlsHandlers      encrypts inside Hazelcast's network pipeline
            HttpServerInternals       reaches the channel and the context of an HTTP connection, and avoids copies
            PostgresLoginAttempt      closes the socket that the driver leaks after a failed login
            ProcessSignal             handles signals, so that the command line can pass them to a child process
            DisposableClusterManager  stops the threads that the cluster manager leaves behind
            FailedWriteFilter         recognizes a harmless exception of the event bus by its stack trace
            RecordFormat              reads and creates our own records by reflection
            SharedDataProvider        implements a service interface of Vert.x that has an internal parameter
            SameEventLoopTransport    shares an event loop between two instances of Vert.x, and guards the bus port
            VertxContext              gives the client promises, timers and close hooks on a context, and metrics
            VertxScheduler            reports exceptions from listeners of futures without a context
            """;

    @Test
    void exactlyThePermittedClassesUseInternalApis() throws IOException {
        Set<String> users = new TreeSet<>();
        for (Path file : RepositoryFiles.endingWith(".java")) {
            if (file.toString().contains("/src/main/")
                    && INTERNAL_API.matcher(Files.readString(file)).find()) {
                users.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        assertEquals(
                PERMITTED.lines().map(line -> line.split(" ")[0]).collect(Collectors.toCollection(TreeSet::new)),
                users,
                "Use a public API or a permitted class. If a class no longer uses internal APIs, delete its line.");
    }
}
