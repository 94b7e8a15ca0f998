package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.settings.HostPort;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.cluster.ClusterTestPorts;
import io.trivet.transport.cluster.ClusterTlsSettings;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.impl.CodecManager;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends forged frames to both cluster ports of a real node. */
@Timeout(60)
public class ClusterPortsTest {
    private static final int WAIT_MILLIS = 20_000;

    private static Vertx vertx;
    private static ClusterConnection connection;
    private static int clusterPort;
    private static int busPort;

    private final List<Socket> sockets = new ArrayList<>();

    public static class NoListener implements ClusterNetwork.Listener {

        @Override
        public void onNodeExited(String session) {}

        @Override
        public void onFailed(Throwable cause) {}

        @Override
        public Optional<UUID> clusterId() {
            return Optional.empty();
        }

        @Override
        public boolean mayReturn(String session) {
            return true;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        clusterPort = ClusterTestPorts.choose();
        busPort = ClusterTestPorts.choose();
        List<HostPort> seeds = List.of(new HostPort("127.0.0.1", clusterPort));
        connection = new ClusterConnection(
                vertx,
                "n",
                new ClusterSettings(
                        "ports",
                        "127.0.0.1",
                        clusterPort,
                        seeds,
                        Optional.of(busPort),
                        Duration.ofSeconds(5),
                        ClusterTlsSettings.DEFAULT));
        connection.start(new NoListener()).await();
    }

    @AfterAll
    static void stop() {
        connection.stop().await();
        vertx.close().await();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Socket send(int port, Buffer bytes) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        sockets.add(socket);
        socket.setSoTimeout(WAIT_MILLIS);
        socket.getOutputStream().write(bytes.getBytes());
        return socket;
    }

    private Socket sendPacketHeader(int length) throws IOException {
        Socket socket = send(clusterPort, Buffer.buffer("HZC"));
        assertEquals(3, socket.getInputStream().readNBytes(3).length);
        socket.getOutputStream()
                .write(Buffer.buffer(new byte[] {4, 0, 1})
                        .appendInt(-1)
                        .appendInt(length)
                        .getBytes());
        return socket;
    }

    private static boolean isClosedByNode(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {BusFrameDecoder.MAX_FRAME_BYTES + 1, 2_000_000_000, -1})
    void aFalseFrameLengthClosesTheConnection(int length) throws IOException {
        assertTrue(isClosedByNode(send(busPort, Buffer.buffer().appendInt(length))));
    }

    @Test
    void aFalseAddressLengthClosesTheConnection() throws IOException {
        Buffer ping = Buffer.buffer(BusFrameDecoderTest.frame(CodecManager.PING_MESSAGE_CODEC, null));
        assertTrue(isClosedByNode(send(busPort, ping.copy().setInt(7, 20_000_000))));
        assertEquals(1, send(busPort, ping).getInputStream().read(), "a valid ping is still answered");
    }

    @ParameterizedTest
    @ValueSource(ints = {BoundedPacketDecoder.MAX_PACKET_BYTES + 1, -1})
    void aFalsePacketLengthClosesTheConnection(int length) throws IOException {
        Socket forged = sendPacketHeader(length);
        // More traffic wakes Hazelcast's writer thread, which otherwise keeps a closed socket for 5 s.
        sendPacketHeader(1);
        sendPacketHeader(1);
        assertTrue(isClosedByNode(forged));
    }

    @Test
    void incompletePacketsOfALegalLengthShareOneLimit() throws IOException {
        int length = BoundedPacketDecoder.MAX_PACKET_BYTES;
        for (int claimed = 0; claimed < 3 * BoundedPacketDecoder.MAX_INCOMPLETE_BYTES; claimed += length) {
            sendPacketHeader(length);
        }
        assertTrue(isClosedByNode(sockets.get(0)));
        assertEquals(1, connection.memberCount());
    }
}
