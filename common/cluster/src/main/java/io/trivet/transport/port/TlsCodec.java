package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Converts between the plain bytes and the TLS records of one connection. Each method consumes its input buffer and
 * appends to its output buffers. Only one thread at a time may use it.
 *
 * <p>Netty's {@code SslHandler} does not fit: it cannot run in Hazelcast, and it computes much of a handshake on the
 * event loop.
 */
public final class TlsCodec {
    /** An engine demands room for the largest possible record. Sharing that room keeps idle connections small. */
    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(34 << 10));

    /** Keeps an engine that makes no progress from occupying its thread forever. */
    private static final int MAX_IDLE_STEPS = 32;

    private final SSLEngine engine;
    private final NodeTrustManager trust;
    private boolean authenticated;
    private boolean released;

    /** Creates the codec for a new connection. */
    public interface Source {
        TlsCodec create(boolean isClient) throws SSLException;
    }

    public TlsCodec(SSLEngine engine, NodeTrustManager trust) throws SSLException {
        this.engine = engine;
        this.trust = trust;
        engine.beginHandshake();
    }

    /** Whether the handshake has finished, and the other side is a node of this cluster. */
    boolean isAuthenticated() {
        return authenticated;
    }

    void encrypt(ByteBuf plain, ByteBuf records) throws IOException {
        while (plain.isReadable()) {
            if (!wrap(plain, records)) {
                throw new SSLException("the TLS engine does not accept data");
            }
        }
    }

    /**
     * Reads all complete records. This also advances the handshake.
     *
     * @param reply receives records for the other side, during the handshake and when keys are updated
     */
    void decrypt(ByteBuf records, ByteBuf plain, ByteBuf reply) throws IOException {
        int idleSteps = 0;
        while (idleSteps++ < MAX_IDLE_STEPS) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
            } else if (status == HandshakeStatus.NEED_WRAP) {
                wrap(Unpooled.EMPTY_BUFFER, reply);
            } else if (authenticated && !records.isReadable()) {
                return;
            } else if (unwrap(records, plain, reply)) {
                idleSteps = 0;
            } else if (engine.getHandshakeStatus() == status) {
                return;
            }
        }
        throw new SSLException("the TLS engine makes no progress");
    }

    private boolean wrap(ByteBuf plain, ByteBuf records) throws IOException {
        ByteBuffer scratch = SCRATCH.get().clear();
        return apply(engine.wrap(plain.nioBuffer(), scratch), plain, scratch, records);
    }

    private boolean unwrap(ByteBuf records, ByteBuf plain, ByteBuf reply) throws IOException {
        ByteBuffer scratch = SCRATCH.get().clear();
        SSLEngineResult result = engine.unwrap(records.nioBuffer(), scratch);
        boolean progressed = apply(result, records, scratch, plain);
        // Only this result shows that BoringSSL has found a forged record. It throws once its alert has been taken.
        boolean hasReply = result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
        while (hasReply) {
            hasReply = wrap(Unpooled.EMPTY_BUFFER, reply);
            progressed |= hasReply;
        }
        return progressed;
    }

    /** Returns whether the engine has consumed or produced any bytes. */
    private boolean apply(SSLEngineResult result, ByteBuf in, ByteBuffer produced, ByteBuf out) throws IOException {
        in.skipBytes(result.bytesConsumed());
        out.writeBytes(produced.flip());
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("the TLS connection is closed");
        }
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("a TLS record is too large");
        }
        if (!authenticated && result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            authenticate();
        }
        return result.bytesConsumed() > 0 || result.bytesProduced() > 0;
    }

    /** A resumed session skips the trust manager, although its certificate may have expired or lost its authority. */
    private void authenticate() throws SSLException {
        try {
            trust.check(Stream.of(engine.getSession().getPeerCertificates()).toArray(X509Certificate[]::new));
            authenticated = true;
        } catch (CertificateException refused) {
            throw new SSLException(refused);
        }
    }

    /** After a failure, appends the alert that tells the other side the reason. */
    void appendAlert(ByteBuf records) {
        try {
            wrap(Unpooled.EMPTY_BUFFER, records);
        } catch (IOException closed) {
            // The engine closes with its alert.
        }
    }

    /** Frees the engine's native memory. */
    void release() {
        if (!released) {
            released = true;
            ReferenceCountUtil.release(engine);
        }
    }
}
