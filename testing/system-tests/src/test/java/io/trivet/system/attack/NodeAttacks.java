package io.trivet.system.attack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.certs.CertificateAuthority;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import io.trivet.transport.port.ClusterAttacker;
import io.trivet.transport.port.ClusterAttacker.Request;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Attacks the ports of one real node, and fails if an attack has an effect. The forged message is not a valid batch, so
 * the node's metrics count every copy that gets through.
 */
public final class NodeAttacks {
    private static final Buffer FORGED = Buffer.buffer("a forged message");
    private static final int MUTATIONS = 25;
    private static final int HALF_OPEN_PER_PORT = 300;

    private final SecuredNode victim;
    private final HttpAccess operator;
    private final ClusterAttacker insider;
    private final List<Request> requests;

    public NodeAttacks(SecuredNode victim, HttpAccess operator) throws IOException {
        this.victim = victim;
        this.operator = operator;
        this.insider = ClusterAttacker.with(victim.certificates());
        this.requests = List.of(
                Request.hazelcastGreeting(victim.clusterPort()),
                Request.busMessage(victim.busPort(), victim.rpcAddress(), FORGED));
    }

    /** Returns the number of foreign nodes. Each is a Hazelcast member with a clustered Vert.x. */
    public int joinAsForeignNodes() throws IOException {
        long before = delivered();
        List<ClusterAttacker> strangers = List.of(
                ClusterAttacker.withoutTls(),
                ClusterAttacker.with(CertificateAuthority.create().node("foreign")));
        for (ClusterAttacker stranger : strangers) {
            assertFalse(
                    stranger.joinsAndPublishes("trivet", victim.clusterPort(), victim.rpcAddress(), FORGED),
                    "a foreign node has joined");
            assertAnswered(false, stranger);
        }
        assertAnswered(false, ClusterAttacker.withoutCertificate());
        assertOnlyInsiderDelivers(before);
        return strangers.size();
    }

    /** Sends recorded TLS traffic and plain frames, unchanged and mutated. Returns the number of copies. */
    public int replayAndMutate() throws IOException {
        long before = delivered();
        int copies = 0;
        for (Request request : requests) {
            for (byte[] bytes : List.of(insider.record(request), request.bytes().getBytes())) {
                ClusterAttacker.replay(request.port(), bytes);
                ClusterAttacker.replayMutated(request.port(), bytes, MUTATIONS);
                copies += 1 + MUTATIONS;
            }
            assertFalse(insider.getsAnswer(request, ClusterAttacker::flipOneBit), "a changed record was accepted");
        }
        // The recording itself has delivered one message.
        assertOnlyInsiderDelivers(before + 1);
        return copies;
    }

    /** Stalls handshakes on all three ports, and waits until the node has closed them. Returns their number. */
    public int holdHalfOpen(Runnable meanwhile) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int port : victim.ports()) {
                sockets.addAll(ClusterAttacker.openHalf(port, HALF_OPEN_PER_PORT));
            }
            assertOnlyInsiderDelivers(delivered());
            meanwhile.run();
            for (Socket socket : sockets) {
                ClusterAttacker.awaitClose(socket);
            }
            return sockets.size();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** The control for each attack: with a certificate of the cluster, the same message arrives. */
    private void assertOnlyInsiderDelivers(long before) throws IOException {
        assertAnswered(true, insider);
        TimedWait.until(
                "waiting for the insider's message",
                UnretriedLoad.TIMEOUT,
                () -> delivered() > before ? Optional.empty() : Optional.of("The node has not counted it."));
        assertEquals(before + 1, delivered(), "forged messages that reached the node");
    }

    private void assertAnswered(boolean expected, ClusterAttacker attacker) throws IOException {
        for (Request request : requests) {
            assertEquals(expected, attacker.getsAnswer(request), "an answer on port " + request.port());
        }
    }

    private long delivered() {
        return victim.metric(operator, "rpc_batches_(malformed|incompatible)_total");
    }
}
