package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.FixedValues;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ClusterMapTrackerTest {
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final ClusterMap first = MembershipSamples.map(4);
    private final ClusterMap second = first.withWorker(MembershipSamples.worker(3));
    private final List<ClusterMap> notified = new ArrayList<>();
    private final List<Promise<RpcResponse.NewestMap>> requests = new ArrayList<>();

    private Future<RpcResponse.NewestMap> ask(RpcRequest.GetMap request) {
        assertEquals(new RpcRequest.GetMap(), request);
        requests.add(Promise.promise());
        return requests.get(requests.size() - 1).future();
    }

    @Test
    void notifiesOnceForEachNewerMap() {
        maps.onNewer(notified::add);
        maps.offer(second);
        maps.offer(first);
        maps.offer(second);
        assertEquals(List.of(second), notified);
        assertEquals(Optional.of(second), maps.newest());
        assertEquals(second.version(), maps.version());
    }

    @Test
    void ignoresTheMapOfAClusterThatHasSkippedAFinalization() {
        maps.receivePublished(Buffer.buffer(ClusterMapCodec.encodeUpdate(FixedValues.withClusterVersion(1, first))));
        assertEquals(Optional.empty(), maps.newest());
    }

    @Test
    void ignoresTheMapOfALaterClusterVersion() {
        maps.offer(first.nextVersion()
                .raiseClusterVersion(Release.OWN.highest() + 1)
                .build());
        assertEquals(Optional.empty(), maps.newest());
    }

    @Test
    void aNewListenerGetsTheCurrentMap() {
        maps.offer(first);
        maps.onNewer(notified::add);
        assertEquals(List.of(first), notified);
    }

    @Test
    void ignoresAMapOfAnotherCluster() {
        maps.offer(first);
        maps.offer(MembershipSamples.map(new UUID(8, 8), 4).withWorker(MembershipSamples.worker(3)));
        assertEquals(Optional.of(first), maps.newest());
    }

    @Test
    void adoptsAPublishedMapAndDropsMalformedBytes() {
        maps.receivePublished(Buffer.buffer("no map"));
        maps.receivePublished(Buffer.buffer(ClusterMapCodec.encodeUpdate(first)));
        assertEquals(Optional.of(first), maps.newest());
    }

    @Test
    void aDiffAppliesOnlyToThePreviousVersion() {
        Buffer difference = Buffer.buffer(ClusterMapCodec.encodeUpdate(ClusterMapDiff.between(first, second)));
        maps.receivePublished(difference);
        assertEquals(Optional.empty(), maps.newest());
        maps.offer(first);
        maps.receivePublished(difference);
        assertEquals(Optional.of(second), maps.newest());
        maps.receivePublished(difference);
        assertEquals(Optional.of(second), maps.newest());
    }

    @Test
    void fetchesANewerMapWithOneRequestAtATime() {
        maps.offer(first);
        maps.fetchIfNewer(first.version(), this::ask);
        assertTrue(requests.isEmpty());
        maps.fetchIfNewer(second.version(), this::ask);
        maps.fetchIfNewer(second.version(), this::ask);
        assertEquals(1, requests.size());

        requests.get(0).complete(new RpcResponse.NewestMap(Optional.of(second)));
        assertEquals(Optional.of(second), maps.newest());
    }

    @Test
    void fetchesAgainAfterAFailedOrEmptyResponse() {
        maps.fetchIfNewer(1, this::ask);
        requests.get(0).fail("no answer in time");
        maps.fetchIfNewer(1, this::ask);
        requests.get(1).complete(new RpcResponse.NewestMap(Optional.empty()));
        maps.fetchIfNewer(1, this::ask);
        assertEquals(3, requests.size());
        assertEquals(0, maps.version());
    }
}
