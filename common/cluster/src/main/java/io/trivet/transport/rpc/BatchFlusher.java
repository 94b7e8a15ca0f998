package io.trivet.transport.rpc;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.transport.rpc.RpcMetrics.Count;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Owns an endpoint's channels and decides when they send their batches: normally at the end of the event loop's turn.
 *
 * <p>While a channel waits for a response, new messages linger briefly, so a busier receiver gets larger batches. This
 * pays off because the fixed cost of a batch is several times the cost of a message.
 */
final class BatchFlusher {
    private final RpcEndpoint endpoint;
    private final Function<String, Optional<RpcChannel>> channelFactory;
    private final BiConsumer<RpcChannel, List<PendingRequests.Entry>> onNotSent;
    private final Map<String, RpcChannel> channels = new HashMap<>();
    private final Limit addresses;
    private List<RpcChannel> unflushed = new ArrayList<>();
    private boolean flushScheduled;
    private boolean lingerTimerSet;

    /**
     * @param channelFactory opens the channel to an address; returns empty if the address cannot exist
     * @param onNotSent receives the requests that never left this node
     */
    BatchFlusher(
            RpcEndpoint endpoint,
            Function<String, Optional<RpcChannel>> channelFactory,
            BiConsumer<RpcChannel, List<PendingRequests.Entry>> onNotSent) {
        this.endpoint = endpoint;
        this.channelFactory = channelFactory;
        this.onNotSent = onNotSent;
        this.addresses = endpoint.memory()
                .limits()
                .open(LimitName.RPC_ADDRESSES, endpoint.limits().maxAddresses());
    }

    Optional<RpcChannel> channel(String address) {
        Optional<RpcChannel> known = find(address);
        if (known.isPresent()) {
            return known;
        }
        if (!addresses.hasRoom(1)) {
            addresses.refuse();
            List.copyOf(channels.values()).stream().filter(RpcChannel::isIdle).forEach(idle -> close(idle.address()));
        }
        Optional<RpcChannel> opened = addresses.hasRoom(1) ? channelFactory.apply(address) : Optional.empty();
        opened.ifPresent(channel -> channels.put(address, channel));
        addresses.set(channels.size());
        return opened;
    }

    Optional<RpcChannel> find(String address) {
        return Optional.ofNullable(channels.get(address));
    }

    Collection<RpcChannel> channels() {
        return channels.values();
    }

    Optional<RpcChannel> close(String address) {
        Optional<RpcChannel> removed = Optional.ofNullable(channels.remove(address));
        removed.ifPresent(RpcChannel::close);
        addresses.set(channels.size());
        return removed;
    }

    boolean addRequest(PendingRequests.Entry pending, long remainingMillis) {
        scheduleFlush(pending.channel());
        return pending.channel().addRequest(pending, remainingMillis);
    }

    /** Returns false if the response is dropped for lack of memory or of a channel to the caller. */
    boolean addResponse(MessageBatch.Sender to, MessageBatch.ResponseMessage reply) {
        Optional<RpcChannel> channel = channel(to.address());
        channel.ifPresent(this::scheduleFlush);
        boolean added = channel.isPresent() && channel.get().addResponse(reply);
        if (!added) {
            endpoint.metrics().add(Count.MESSAGES_DROPPED);
        }
        return added;
    }

    /** A batch from this address may contain the response that lingering messages wait for. */
    void onReceived(String address) {
        find(address).ifPresent(channel -> {
            channel.onReceived(endpoint.scheduler().nowMillis());
            if (channel.hasUnsent()) {
                flushAtEndOfTurn();
            }
        });
    }

    private void scheduleFlush(RpcChannel channel) {
        if (!channel.hasUnsent()) {
            unflushed.add(channel);
        }
        if (shouldLinger(channel)) {
            flushAfterLinger();
        } else {
            flushAtEndOfTurn();
        }
    }

    private void flushAtEndOfTurn() {
        if (!flushScheduled) {
            flushScheduled = true;
            endpoint.scheduler().runAtEndOfTurn(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        List<RpcChannel> candidates = unflushed;
        unflushed = new ArrayList<>();
        for (RpcChannel channel : candidates) {
            if (shouldLinger(channel)) {
                unflushed.add(channel);
            } else {
                endpoint.runGuarded(() -> onNotSent.accept(
                        channel, channel.flush(endpoint.scheduler().nowMillis())));
            }
        }
        if (!unflushed.isEmpty()) {
            flushAfterLinger();
        }
    }

    private void flushAfterLinger() {
        if (!lingerTimerSet) {
            lingerTimerSet = true;
            endpoint.scheduler().schedule(endpoint.limits().intervals().lingerMillis(), () -> {
                lingerTimerSet = false;
                flush();
            });
        }
    }

    private boolean shouldLinger(RpcChannel channel) {
        return channel.shouldLinger(
                endpoint.scheduler().nowMillis() - endpoint.limits().intervals().lingerMillis());
    }
}
