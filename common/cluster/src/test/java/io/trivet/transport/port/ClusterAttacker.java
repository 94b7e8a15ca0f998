package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.trivet.certs.IssuedCertificate;
import io.trivet.transport.cluster.ForeignNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.impl.CodecManager;
import io.vertx.core.eventbus.impl.clustered.ClusteredMessage;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Attacks cluster ports on this machine. It trusts every certificate, so only the victim's checks can stop it. With a
 * certificate of the cluster it gets in, which is the control for each attack.
 */
public final class ClusterAttacker {
    public static final String HOST = "127.0.0.1";
    private static final int WAIT_MILLIS = 30_000;

    private final Optional<SSLContext> tls;

    /** Bytes for one of the ports, and the first byte with which a node answers them. */
    public record Request(int port, Buffer bytes, int answer) {
        public static Request hazelcastGreeting(int clusterPort) {
            return new Request(clusterPort, Buffer.buffer("HZC"), 'H');
        }

        /** A message that Vert.x has encoded, followed by a ping. */
        public static Request busMessage(int busPort, String address, Buffer body) {
            Buffer frames = new ClusteredMessage<>(
                            "attacker", address, null, body, CodecManager.BUFFER_MESSAGE_CODEC, true, null)
                    .encodeToWire();
            return new Request(
                    busPort, frames.appendBytes(BusFrameDecoderTest.frame(CodecManager.PING_MESSAGE_CODEC, null)), 1);
        }
    }

    private ClusterAttacker(Optional<SSLContext> tls) {
        this.tls = tls;
    }

    public static ClusterAttacker withoutTls() {
        return new ClusterAttacker(Optional.empty());
    }

    public static ClusterAttacker withoutCertificate() throws IOException {
        return using(SslContextBuilder.forClient());
    }

    public static ClusterAttacker with(IssuedCertificate issued) throws IOException {
        return using(SslContextBuilder.forClient().keyManager(issued.key(), issued.certificate()));
    }

    public static ClusterAttacker with(Path certificateDirectory) throws IOException {
        return using(SslContextBuilder.forClient()
                .keyManager(
                        certificateDirectory.resolve("tls.crt").toFile(),
                        certificateDirectory.resolve("tls.key").toFile()));
    }

    private static ClusterAttacker using(SslContextBuilder builder) throws IOException {
        builder.sslProvider(SslProvider.JDK).keyStoreType("JKS").trustManager(InsecureTrustManagerFactory.INSTANCE);
        return new ClusterAttacker(Optional.of(((JdkSslContext) builder.build()).context()));
    }

    /** Starts a real Hazelcast member with a clustered Vert.x, and publishes a message. Returns whether it joined. */
    public boolean joinsAndPublishes(String clusterName, int clusterPort, String topic, Buffer body)
            throws IOException {
        return ForeignNode.joinsAndPublishes(tls, clusterName, clusterPort, topic, body);
    }

    /** Later calls for the same port try to resume the TLS session. */
    public boolean getsAnswer(Request request) throws IOException {
        return getsAnswer(request, UnaryOperator.identity());
    }

    /** @param tampering changes the request's bytes on the wire, after an undisturbed handshake */
    public boolean getsAnswer(Request request, UnaryOperator<byte[]> tampering) throws IOException {
        try (TappedSocket wire = new TappedSocket(request.port())) {
            return exchange(wire, request, tampering);
        }
    }

    /** Changes the encrypted content of a TLS record. */
    public static byte[] flipOneBit(byte[] record) {
        record[6] ^= 1;
        return record;
    }

    /** Returns all bytes that an eavesdropper sees the sender of a successful request send. */
    public byte[] record(Request request) throws IOException {
        try (TappedSocket wire = new TappedSocket(request.port())) {
            assertTrue(exchange(wire, request, UnaryOperator.identity()), "the recorded request was refused");
            return wire.sent.toByteArray();
        }
    }

    private boolean exchange(TappedSocket wire, Request request, UnaryOperator<byte[]> tampering) throws IOException {
        try {
            Socket socket = wire;
            if (tls.isPresent()) {
                socket = tls.get().getSocketFactory().createSocket(wire, HOST, request.port(), false);
                socket.getInputStream().skipNBytes(1);
                // This updates the keys, as Java's TLS does on a long-lived connection.
                ((SSLSocket) socket).startHandshake();
            }
            wire.tampering = tampering;
            socket.getOutputStream().write(request.bytes().getBytes());
            return socket.getInputStream().read() == request.answer();
        } catch (SSLException | SocketException | EOFException refused) {
            return false;
        }
    }

    /** Poses as a node for one connection, and returns whether the victim sends it any data. */
    public boolean receivesData(ServerSocket listener) throws IOException {
        listener.setSoTimeout(WAIT_MILLIS);
        try (Socket wire = listener.accept()) {
            wire.setSoTimeout(WAIT_MILLIS);
            Socket socket = tls.orElseThrow().getSocketFactory().createSocket(wire, null, false);
            socket.getOutputStream().write(TlsHandshake.ACCEPTED);
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    /** Sends the bytes on a new connection, and waits until the node closes it. */
    public static void replay(int port, byte[] bytes) throws IOException {
        try (Socket socket = new TappedSocket(port)) {
            socket.getOutputStream().write(bytes);
            awaitClose(socket);
        }
    }

    /** Sends copies of the bytes, each with one random change and on its own connection. */
    public static void replayMutated(int port, byte[] bytes, int copies) throws IOException {
        Random random = new Random(copies);
        for (int i = 0; i < copies; i++) {
            byte[] mutated = bytes.clone();
            mutated[random.nextInt(bytes.length)] ^= (byte) random.nextInt(1, 256);
            // The padding completes a record whose length has grown. The node would otherwise wait for its timeout.
            replay(port, Arrays.copyOf(mutated, bytes.length + (18 << 10)));
        }
    }

    /** Opens connections that stall before, inside or after their first TLS record. The caller must close them. */
    public static List<Socket> openHalf(int port, int count) throws IOException {
        SSLEngine engine = withoutCertificate().tls.orElseThrow().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sockets.add(new TappedSocket(port));
            sockets.get(i).getOutputStream().write(hello.array(), 0, i % 3 * hello.position() / 2);
        }
        return sockets;
    }

    /** Fails with a timeout if the node keeps the connection open. */
    public static void awaitClose(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            socket.close();
        }
    }

    /** Records and changes outgoing bytes below TLS, as a proxy on the network could. */
    private static final class TappedSocket extends Socket {
        private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        private UnaryOperator<byte[]> tampering = UnaryOperator.identity();

        TappedSocket(int port) throws IOException {
            super(HOST, port);
            setSoTimeout(WAIT_MILLIS);
            setTcpNoDelay(true);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    sent.write(bytes, offset, length);
                    out.write(tampering.apply(Arrays.copyOfRange(bytes, offset, offset + length)));
                }
            };
        }
    }
}
