package io.trivet.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.bus.DeskCounters.Count;
import io.trivet.bus.wire.Damage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Whatever comes in is counted, and nothing comes out of it: no exception, and no answer to what was not asked. */
class GarbageTest {
    private static final int MANY = 10_000;

    private final Town town = new Town(1);
    private final Seat desk = town.house("w1").seat("lane0", Clerks::answers);
    private final Random random = new Random(2);

    @Test
    void randomBytesAreCounted() {
        for (int i = 0; i < MANY; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > 0 && i % 2 == 0) {
                bytes[0] = 1;
            }
            desk.desk().receive(Buffer.buffer(bytes));
        }
        assertEquals(MANY, desk.count(Count.PARCELS_RECEIVED));
        assertEquals(MANY, desk.count(Count.FOREIGN) + desk.count(Count.MALFORMED));
        assertTrue(desk.count(Count.FOREIGN) > 0 && desk.count(Count.MALFORMED) > 0);
    }

    @Test
    void mutatedParcelsAreCountedOrTakenForOthersAndTheDeskGoesOn() {
        ParcelSamples samples = new ParcelSamples(3);
        Seat friend = town.house("w2").seat("lane0", Clerks::answers);
        Future<Response> pending = desk.ask("trivet.w9.s9.lane0", new Question.Ping());
        for (int i = 0; i < MANY; i++) {
            byte[] bytes = ParcelCodecTest.seal(samples.parcel(4)).getBytes();
            desk.desk().receive(Buffer.buffer(Damage.mutate(bytes, random)));
        }
        assertEquals(MANY, desk.count(Count.PARCELS_RECEIVED));
        assertTrue(desk.count(Count.MALFORMED) > MANY / 10, "malformed: " + desk.count(Count.MALFORMED));
        assertTrue(desk.count(Count.STRAY) > 0 && desk.count(Count.QUESTIONS) > 0, "some were still readable");
        assertFalse(pending.isComplete(), "nobody who was asked has answered");

        Future<Response> answer = friend.ask(desk, Clerks.stored("key"));
        town.pass(10);
        assertEquals(Clerks.found("key"), answer.result());
        assertTrue(town.bugs.isEmpty(), () -> "thrown: " + town.bugs);
    }

    @Test
    void aParcelOfWhichThePartIsMalformedIsDroppedWhole() {
        ParcelSamples samples = new ParcelSamples(4);
        Parcel.Item good = new Parcel.Asked(1, 100, new Question.Ping());
        Parcel parcel = new Parcel(samples.parcel(0).from(), 1, List.of(good, good));
        byte[] bytes = ParcelCodecTest.seal(parcel).getBytes();
        bytes[bytes.length - 2] = (byte) 0xFF;
        desk.desk().receive(Buffer.buffer(bytes));

        assertEquals(1, desk.count(Count.MALFORMED));
        assertEquals(0, desk.count(Count.QUESTIONS));
    }

    @Test
    void falseLengthsInEveryKindOfQuestionAndResponseAllocateLittle() {
        for (int seed = 0; seed < 2; seed++) {
            new ParcelSamples(seed)
                    .each()
                    .map(parcel -> ParcelCodecTest.seal(parcel).getBytes())
                    .forEach(parcel -> Damage.assertFalseLengthsAllocateLittle(
                            parcel, bytes -> ParcelCodec.open(Buffer.buffer(bytes))));
        }
    }

    @Test
    void falseLengthsInPublishedMapsAllocateLittle() {
        ClusterMap map = new ParcelSamples(5).map();
        WorkerInfo added = new WorkerInfo(4, new UUID(1, 2), "w4", 1, 1, WorkerInfo.State.ACTIVE, "address", "zone");
        PartitionConfig moved = PartitionConfig.of(map.config(0).epoch() + 1, WorkerSet.of(3));
        ClusterMap next = map.withWorker(added).withPartition(0, moved, 3);

        for (Buffer published : List.of(MapCodec.encode(next), MapCodec.encode(ClusterMapDiff.between(map, next)))) {
            Damage.assertFalseLengthsAllocateLittle(
                    published.getBytes(), bytes -> MapCodec.decode(Buffer.buffer(bytes), Optional.of(map)));
        }
    }

    @Test
    void falseLengthsInPiecesAndRelayMessagesAllocateLittle() {
        String node = Topics.session("w1", "s1");
        Buffer body = Buffer.buffer("body");
        Damage.assertFalseLengthsAllocateLittle(
                Piece.of(node, 1, body, 0).encode().getBytes(), bytes -> Piece.decode(Buffer.buffer(bytes)));
        List<RelayMessage> messages = List.of(
                new RelayMessage.Forward(node, body),
                new RelayMessage.Probe(node, node, true),
                new RelayMessage.Echo(node, node, body),
                new RelayMessage.Heard(node, List.of(node)));
        for (RelayMessage message : messages) {
            assertEquals(message, RelayMessage.decode(message.encode()));
            Damage.assertFalseLengthsAllocateLittle(
                    message.encode().getBytes(), bytes -> RelayMessage.decode(Buffer.buffer(bytes)));
        }
    }
}
