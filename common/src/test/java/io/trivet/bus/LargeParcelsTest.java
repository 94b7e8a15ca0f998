package io.trivet.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeParcelsTest {
    private static final int MIB = 1 << 20;
    private static final long BUDGET = 48L * MIB;

    private final Town town = new Town(1);
    private final House gateway = town.house("c1", DeskSettings.DEFAULT, BUDGET);
    private final House worker = town.house("w1", DeskSettings.DEFAULT, BUDGET);
    private final Response value = randomValue();
    private final Seat reader = gateway.seat("desk", Clerks::answers);
    private final Seat lane = worker.seat(
            "lane0", (from, question) -> Future.succeededFuture(question.isRead() ? value : Clerks.answer(question)));

    private static Response randomValue() {
        byte[] bytes = new byte[MIB];
        new Random(1).nextBytes(bytes);
        return new Response.Found(Optional.of(Clerks.row(1, Bytes.of(bytes))));
    }

    private List<Future<Response>> read(int times) {
        List<Future<Response>> answers = IntStream.range(0, times)
                .mapToObj(i -> reader.ask(lane, Clerks.stored("key")))
                .toList();
        town.pass(200);
        return answers;
    }

    @Test
    void largeValuesArriveWholeFromPiecesInAnyOrder() {
        town.with(0, 20);
        read(3).forEach(answer -> assertEquals(value, answer.result()));
        assertTrue(town.parcels.stream().allMatch(message -> message.length() < 64 << 10));
        assertEquals(0, gateway.memory.used());
        assertEquals(0, worker.memory.used());
    }

    @Test
    void readsAboveTheLimitOfAnAddressAreRefusedAtOnce() {
        List<Future<Response>> answers = read(150);
        assertEquals(8, answers.stream().filter(Future::succeeded).count());
        assertEquals(
                142,
                answers.stream()
                        .filter(answer -> answer.cause() instanceof PeerFailed)
                        .count());
    }

    @Test
    void aFrozenReceiverCostsLittleAndNotForLong() {
        worker.blocked = true;
        read(150);
        read(150);
        assertTrue(worker.memory.used() > 5 * MIB && worker.memory.used() < 10 * MIB);
        town.pass(SendQueue.TIME_LIMIT);
        assertTrue(worker.memory.used() < MIB);
        lane.desk().forget(reader.address());
        assertEquals(0, worker.memory.used());
    }

    @Test
    void aParcelThatLacksAPieceIsForgotten() {
        reader.desk()
                .receive(Piece.of(lane.address(), 1, Buffer.buffer(new byte[MIB]), 3)
                        .encode());
        assertEquals(MIB, gateway.memory.used());
        town.pass(SendQueue.TIME_LIMIT + 1);
        assertEquals(0, gateway.memory.used());
    }

    @Test
    void forgedPiecesTakeNoMoreThanTheBudget() {
        for (int i = 0; i < 2_000; i++) {
            reader.desk().receive(new Piece("forged", i, 100 * Piece.SIZE + 1, 100, new byte[1]).encode());
        }
        assertTrue(gateway.memory.used() <= BUDGET);
    }

    @Test
    void aFullBudgetRefusesValuesAndPassesConfirmations() {
        gateway.memory.reserve(BUDGET);
        worker.memory.reserve(BUDGET);
        assertTrue(((NotSent) reader.ask(lane, Clerks.accept(MIB)).cause()).isForWantOfRoom());
        Future<Response> confirmed = reader.ask(lane, Clerks.confirm());
        town.pass(10);
        assertTrue(confirmed.succeeded());
    }

    @Test
    void aSmallAnswerOvertakesLargeOnes() {
        IntStream.range(0, 3).forEach(i -> reader.ask(lane, Clerks.stored("key")));
        Future<Response> small = reader.ask(lane, Clerks.confirm());
        Future<Response> large = reader.ask(lane, Clerks.stored("key"));
        Future<Integer> stillWaiting = small.map(answer -> reader.desk().pending());
        town.pass(100);
        assertEquals(4, stillWaiting.result());
        assertTrue(large.succeeded());
    }
}
