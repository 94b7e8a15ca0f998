package io.trivet.http.connection;

import io.netty.channel.Channel;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.secure.Https;
import io.trivet.memory.FairShare;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.http.HttpConnection;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Accepts the HTTP connections of a node within its limits. All event loops share one instance. */
public final class ClientConnections {
    private final HttpApiSettings settings;
    private final ConnectionLimiter limiter;
    private final ConnectionBudget budget;

    /** @param memory the part of the node's budget that connections may hold */
    public ClientConnections(HttpApiSettings settings, MemoryBudget memory, BooleanSupplier hasSeveralUsers) {
        this.settings = settings;
        this.limiter = new ConnectionLimiter(memory.limits(), settings.capacity(), hasSeveralUsers);
        this.budget = new ConnectionBudget(memory, hasSeveralUsers);
    }

    public FairShare share() {
        return limiter.share();
    }

    public ConnectionBudget budget() {
        return budget;
    }

    /** Returns empty if the connection was closed without an answer. Call this on the connection's event loop. */
    public Optional<ClientConnection> accept(HttpConnection connection, Optional<Https> https) {
        Channel channel = HttpServerInternals.channel(connection);
        AcceptPacer.install(channel.parent());
        ConnectionAccount account = new ConnectionAccount(channel);
        // A connection that the client has already reset may have no address.
        if (channel.remoteAddress() instanceof InetSocketAddress remote) {
            limiter.admit(account, remote.getAddress(), System.nanoTime()).ifPresent(ConnectionAccount::close);
            channel.closeFuture().addListener(closed -> limiter.release(account));
        } else {
            account.close();
        }
        if (!channel.isOpen()) {
            return Optional.empty();
        }
        LongSupplier tlsBytes = https.map(tls -> tls.secure(channel)).orElse(() -> 0);
        return Optional.of(new ClientConnection(connection, account, limiter, budget, settings, tlsBytes));
    }
}
