package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.limit.LimitName;
import io.trivet.fixture.LimitAssertions;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.settings.HttpsSettings.ClientCertificates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Nested;

/** Tests that the limits of the HTTP server hold before, during and after a TLS handshake. */
class HttpsLimitsIT extends HttpsFixture {
    @Nested
    class SlowReaders extends SlowReaderIT {
        @Override
        HttpTestServer start(HttpApiSettings settings) {
            return startServer(settings);
        }
    }

    @Nested
    class HeaderMemory extends ConnectionMemoryIT {
        @Override
        HttpTestServer start(HttpApiSettings settings) {
            return startServer(settings);
        }
    }

    private byte[] clientHello() throws SSLException {
        SSLEngine engine = clientWithoutCertificate().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }

    private RawHttpClient stallAfter(byte[] bytes) {
        return new RawHttpClient(server.port()).send(bytes);
    }

    private static void awaitClose(RawHttpClient client) {
        try (client) {
            assertEquals(Optional.empty(), client.readStatus());
        }
    }

    @WithBothEngines
    void unfinishedHandshakesCountAsConnections(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        startServer(TestSettings.with(new HttpApiSettings.Capacity(10, 1 << 20, 2)));
        server.get("/health/live").is(200);
        try (RawHttpClient stalled = stallAfter(clientHello())) {
            assertFalse(stalled.isClosedByServer());
            server.get("/health/live").is(200);

            try (RawHttpClient newcomer = server.connect()) {
                get(newcomer, "/health/live").is(200);
                assertEquals(Optional.empty(), stalled.readStatus());
            }
        }
    }

    @WithBothEngines
    void closesStalledHandshakesAfterTheTimeout(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        handshakeTimeout = Duration.ofMillis(200);
        startServer();

        awaitClose(stallAfter(new byte[0]));
        awaitClose(new RawHttpClient(server.port()).trySend(clientHello()));
    }

    @WithBothEngines
    void stalledHandshakesGiveWayToANewClient(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        handshakeBytes = 256 << 10;
        startServer();
        byte[] hello = clientHello();
        List<RawHttpClient> stalled = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            stalled.add(stallAfter(hello));
            assertFalse(stalled.get(i).isClosedByServer());
        }

        awaitClose(stalled.get(0));
        awaitThat(() -> {
            try (RawHttpClient fresh = server.connect()) {
                return !fresh.trySend(HttpTestServer.request("GET", "/health/live", new byte[0]))
                        .isClosedByServer();
            }
        });
        stalled.forEach(RawHttpClient::close);
        awaitThat(() -> limits.named(LimitName.CLIENT_HANDSHAKES).allMatch(bytes -> bytes.used() == 0));
        LimitAssertions.assertReachedAndLeft(limits, LimitName.CLIENT_HANDSHAKES);
    }

    @WithBothEngines
    void countsAnUnfinishedRecordUntilTheConnectionCloses(ClientCertificates mode) {
        clientCertificates = mode;
        startServer();
        byte[] headerOf16KiB = {22, 3, 3, 64, 0};
        RawHttpClient stalled = stallAfter(Arrays.copyOf(headerOf16KiB, 16_000));

        awaitThat(() -> server.memory.used() > 10_000);
        stalled.close();
        awaitThat(() -> server.memory.used() == 0);
    }

    @WithBothEngines
    void allowsAKeyUpdateButNotAFloodOfThem(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        startServer();
        try (RawHttpClient client = connect(clientWithoutCertificate(), "TLSv1.3")) {
            get(client, "/health/live").is(200);
            tlsOf(client).startHandshake();
            get(client, "/health/live").is(200);

            assertThrows(Throwable.class, () -> {
                for (int i = 0; i < 200; i++) {
                    tlsOf(client).startHandshake();
                    get(client, "/health/live");
                }
            });
        }
    }

    @WithBothEngines
    void survivesDamagedHandshakes(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        startServer();
        byte[] hello = clientHello();
        Random random = new Random(1);
        for (int i = 1; i < hello.length; i += 5) {
            byte[] damaged = hello.clone();
            damaged[i] = (byte) random.nextInt();
            awaitClose(stallAfter(damaged).finish());
        }

        server.put("/v1/kv/a", "1").is(201);
        awaitThat(() -> server.memory.used() == 0);
    }
}
