package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.memory.MemoryBudget;
import io.trivet.transport.message.EventBusAddresses;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The desks of one process, and the session through which they reach others. What one of them says to another never
 * becomes bytes, and needs no session. Any thread may call this.
 */
public final class RpcEndpointRegistry {
    private final ClusterTransport transport;
    private final RpcLimits limits;
    private final MemoryBudget memory;
    private final Map<String, RpcEndpoint> endpoints = new ConcurrentHashMap<>();
    private volatile Optional<String> sessionPrefix = Optional.empty();

    public RpcEndpointRegistry(ClusterTransport transport, RpcLimits limits, MemoryBudget memory) {
        this.memory = memory;
        this.transport = transport;
        this.limits = limits;
    }

    /**
     * @param name opened once in the life of a process
     * @param scheduler of the desk's event loop, by a clock that all desks of the process share
     * @param loop runs tasks on that event loop
     * @param senderState what to say of this process in each parcel, asked for on that event loop
     */
    public RpcEndpoint open(
            String name,
            Scheduler scheduler,
            Executor loop,
            Supplier<MessageBatch.SenderState> senderState,
            RpcHandler handler) {
        RpcEndpoint endpoint = new RpcEndpoint(this, name, scheduler, loop, senderState, handler);
        if (endpoints.putIfAbsent(name, endpoint) != null) {
            throw new IllegalStateException("there is a desk " + name + " already");
        }
        return endpoint;
    }

    /** This process is in the cluster under this session, and its inboxes are there. */
    public void onSessionStarted(String node, String newSession) {
        sessionPrefix = Optional.of(EventBusAddresses.sessionPrefix(node, newSession));
    }

    /** The session is over: answers to what was sent from it cannot arrive. */
    public void onSessionEnded() {
        sessionPrefix = Optional.empty();
        forgetAll(address -> true);
    }

    /** Another process' session is over. */
    public void forgetSession(String node, String remoteSession) {
        String prefix = EventBusAddresses.sessionPrefix(node, remoteSession);
        forgetAll(address -> address.startsWith(prefix));
    }

    private void forgetAll(Predicate<String> addresses) {
        endpoints.values().forEach(endpoint -> endpoint.loop().execute(() -> endpoint.forgetAll(addresses)));
    }

    /** Under which address others reach a desk now. */
    public Optional<String> address(String endpoint) {
        return sessionPrefix.map(prefix -> prefix + endpoint);
    }

    /** The desk with this address, if it is one of this process. */
    Optional<RpcEndpoint> findLocal(String address) {
        if (EventBusAddresses.isLocal(address)) {
            return Optional.ofNullable(endpoints.get(EventBusAddresses.localEndpointName(address)));
        }
        return sessionPrefix
                .filter(address::startsWith)
                .map(prefix -> endpoints.get(address.substring(prefix.length())));
    }

    MemoryBudget memory() {
        return memory;
    }

    ClusterTransport transport() {
        return transport;
    }

    RpcLimits limits() {
        return limits;
    }
}
