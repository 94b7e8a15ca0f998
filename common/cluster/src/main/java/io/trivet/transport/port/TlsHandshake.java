package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates one connection. Any thread may call it, but all cryptography runs on the node's handshake thread. So
 * strangers cannot occupy an event loop or Hazelcast's I/O threads.
 *
 * <p>In TLS 1.3 the client finishes before the server has checked the client's certificate. The server therefore
 * confirms with one encrypted byte, and the client sends no data before that.
 */
public final class TlsHandshake {
    static final byte ACCEPTED = 1;
    public static final byte ALERT_RECORD = 21;

    /** Enough for a long chain of RSA certificates. */
    static final int MAX_BYTES = 32 << 10;

    private static final byte HANDSHAKE_RECORD = 22;
    private static final int MAX_LOGGED_CHARS = 600;
    private static final Logger LOG = LoggerFactory.getLogger(TlsHandshake.class);

    private final String description;
    private final boolean isClient;
    private final TlsCodec.Source codecs;
    private final Executor thread;
    private final Connection connection;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // The lock of this object guards these two fields.
    private final ByteBuf arrived = Unpooled.buffer(0);
    private int totalBytes;

    // Only the handshake thread uses these two fields.
    private final ByteBuf records = Unpooled.buffer(0);
    private TlsCodec codec;

    /** The socket of a handshake. Its methods are called on any thread, and must take effect in order. */
    interface Connection {
        void send(ByteBuf records);

        /** Hands over the codec for all further bytes. The connection must release it. */
        void onAuthenticated(TlsCodec codec);

        /** Closes the connection. It first sends the given bytes, if that needs no waiting. */
        void reject(ByteBuf alert);
    }

    TlsHandshake(String description, boolean isClient, TlsCodec.Source codecs, Executor thread, Connection connection) {
        this.description = description;
        this.isClient = isClient;
        this.codecs = codecs;
        this.thread = thread;
        this.connection = connection;
    }

    /** The unencrypted alert {@code close_notify}. A running node echoes it without a handshake or a warning. */
    public static byte[] probe() {
        return new byte[] {ALERT_RECORD, 3, 3, 0, 2, 1, 0};
    }

    /** Sends the first message of an outgoing connection. */
    void sendHello() {
        thread.execute(this::advance);
    }

    /** Copies the bytes for the handshake thread. One thread at a time may call this. */
    void receive(ByteBuf bytes) {
        if (!bytes.isReadable() || ended.isDone()) {
            return;
        }
        byte type = isFirstRead() ? bytes.getByte(bytes.readerIndex()) : HANDSHAKE_RECORD;
        if (type == ALERT_RECORD && !isClient) {
            reject(Unpooled.wrappedBuffer(probe()));
        } else if (type != HANDSHAKE_RECORD && type != ALERT_RECORD) {
            warn("the other side does not use TLS. If it is a node, set its CLUSTER_CERTS and restart it.");
            reject(Unpooled.wrappedBuffer(probe()));
        } else if (!enqueue(bytes)) {
            warn("its TLS handshake exceeds " + MAX_BYTES + " bytes. Check that only nodes can reach this port.");
            abort();
        }
    }

    private synchronized boolean isFirstRead() {
        return totalBytes == 0;
    }

    /** A handshake has at most one waiting task, however its bytes are split. */
    private synchronized boolean enqueue(ByteBuf bytes) {
        totalBytes += bytes.readableBytes();
        if (totalBytes > MAX_BYTES) {
            return false;
        }
        if (!arrived.isReadable()) {
            thread.execute(this::advance);
        }
        arrived.writeBytes(bytes);
        return true;
    }

    private void advance() {
        if (ended.isDone()) {
            return;
        }
        synchronized (this) {
            records.writeBytes(arrived);
            arrived.clear().capacity(0);
        }
        ByteBuf reply = Unpooled.buffer();
        try {
            if (codec == null) {
                codec = codecs.create(isClient);
            }
            if (process(reply) && ended.complete(null)) {
                connection.onAuthenticated(codec);
            }
            connection.send(reply);
        } catch (IOException | RuntimeException failure) {
            report(failure);
            Optional.ofNullable(codec).ifPresent(failed -> failed.appendAlert(reply));
            reject(reply);
        }
    }

    /** Returns whether both sides have accepted each other. */
    private boolean process(ByteBuf reply) throws IOException {
        ByteBuf plain = Unpooled.buffer(0);
        codec.decrypt(records, plain, reply);
        if (!codec.isAuthenticated() || isClient && !plain.isReadable()) {
            return false;
        }
        if (isClient && plain.readByte() != ACCEPTED || plain.isReadable() || records.isReadable()) {
            throw new SSLException("the other side does not follow the protocol of a cluster port");
        }
        if (!isClient) {
            codec.encrypt(Unpooled.buffer(1).writeByte(ACCEPTED), reply);
        }
        return true;
    }

    /** Ends the handshake after its last bytes are read, because they may be an alert with the reason. */
    void onClosed() {
        if (!ended.isDone()) {
            thread.execute(this::abort);
        }
    }

    /** Closes the connection, unless the handshake has already ended. */
    void abort() {
        reject(Unpooled.EMPTY_BUFFER);
    }

    private void reject(ByteBuf alert) {
        if (ended.complete(null)) {
            synchronized (this) {
                arrived.clear().capacity(0);
            }
            thread.execute(() -> Optional.ofNullable(codec).ifPresent(TlsCodec::release));
            connection.reject(alert);
        }
    }

    void onEnd(Runnable action) {
        ended.thenRun(action);
    }

    /** Logs why TLS has failed on this connection, during the handshake or later. */
    void report(Throwable failure) {
        if (!(failure instanceof EOFException)) {
            warn(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .filter(CertificateException.class::isInstance)
                    .findFirst()
                    .map(Throwable::getMessage)
                    .orElseGet(() -> explain(Objects.toString(failure.getMessage(), failure.toString()))));
        }
    }

    /** Neither TLS provider has exception types for alerts. */
    private static String explain(String details) {
        return details.matches("(?i).*alert.*(certificate|unknown_ca).*")
                ? "the other side rejects this node's certificate. Its log has the reason. Details: " + details
                : "TLS failed. The other side is not a node, or bytes were changed on the way. Details: " + details;
    }

    /** A stranger chooses the names in a certificate, and must not be able to forge log lines with them. */
    private void warn(String reason) {
        String shortened = reason.substring(0, Math.min(reason.length(), MAX_LOGGED_CHARS));
        LOG.warn("Closed a connection {}: {}", description, shortened.replaceAll("\\P{Print}", "?"));
    }

    @Override
    public String toString() {
        return description;
    }
}
