package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.UnavailableException;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Orders given at worker w1, with controllers c1, which is active, and c2. */
final class RpcAdminClientTest {
    private static final AdminCommand ORDER = new AdminCommand.Drain(1);

    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("w1", 5_000);
    private final RpcAdminClient commands = new RpcAdminClient(
            here.openEndpoint(EventBusAddresses.MAIN_ENDPOINT, (from, question) -> Future.failedFuture("asks only")),
            here.nodeList(),
            here.scheduler(),
            () -> Future.failedFuture(new AdminCommand.RefusedException("It has to stay.")),
            () -> false);
    private final List<String> asked = new ArrayList<>();
    private Future<RpcResponse> answer = Future.succeededFuture(new CommandResult(Status.DONE, 7, ""));

    private InMemoryNode controller(String name, long activeFor) {
        InMemoryNode controller = street.addNode(name, 100);
        controller.openEndpoint(EventBusAddresses.MAIN_ENDPOINT, (from, question) -> {
            asked.add(name + " " + ((RpcRequest.RunCommand) question).command());
            return answer;
        });
        controller.startHeartbeats(() -> MembershipSamples.controller(controller, name, activeFor));
        return controller;
    }

    private Future<Long> give() {
        controller("c1", 90_000);
        controller("c2", 10_000);
        street.advance(1_000);
        Future<Long> given = commands.execute(ORDER, 2_000);
        street.advance(3_000);
        return given;
    }

    private Throwable failure() {
        Future<Long> given = give();
        assertTrue(given.failed());
        return given.cause();
    }

    @Test
    void theActiveControllerIsToldAndSaysWhichMapHoldsIt() {
        assertEquals(7, give().result());
        assertEquals(List.of("c1 " + ORDER), asked);
    }

    @Test
    void aRefusalIsPassedOn() {
        answer = Future.succeededFuture(new CommandResult(Status.REFUSED, 0, "w1 is the last one."));
        assertEquals(
                "w1 is the last one.",
                assertInstanceOf(AdminCommand.RefusedException.class, failure()).getMessage());
    }

    @Test
    void whatNobodyTookWasNotDone() {
        answer = Future.succeededFuture(
                AdminCommandHandler.notAccepted("This controller does not keep the map at the moment."));
        assertInstanceOf(UnavailableException.class, failure());
    }

    @Test
    void toLeaveIsUpToThisProcessAlone() {
        controller("c1", 90_000);
        street.advance(1_000);
        assertEquals("It has to stay.", commands.leave().cause().getMessage());
        assertEquals(List.of(), asked);
    }

    @Test
    void withoutAControllerNothingIsDone() {
        street.advance(1_000);
        Future<Long> given = commands.execute(ORDER, 2_000);
        street.advance(3_000);
        assertInstanceOf(UnavailableException.class, given.cause());
    }

    @Test
    void whoeverTakesThePlaceOfAFrozenControllerIsToldInstead() {
        InMemoryNode frozen = controller("c1", 90_000);
        controller("c2", 10_000);
        street.advance(1_000);
        frozen.freeze(60_000);
        Future<Long> given = commands.execute(ORDER, 5_000);
        street.advance(5_000);
        assertEquals(7, given.result());
        assertEquals(List.of("c2 " + ORDER), asked);
    }

    @Test
    void whatOneMayHaveDoneIsNotSaidToBeUndoneBecauseNobodyTakesItAgain() {
        InMemoryNode last = controller("c1", 90_000);
        answer = Future.future(never -> {});
        street.advance(1_000);
        Future<Long> given = commands.execute(ORDER, 5_000);
        street.advance(100);
        assertEquals(List.of("c1 " + ORDER), asked);
        last.leave();
        street.advance(5_000);
        assertInstanceOf(AdminClient.OutcomeUnknownException.class, given.cause());
    }

    @Test
    void whatIsNotAnsweredMayHaveBeenDone() {
        answer = Future.future(never -> {});
        assertInstanceOf(AdminClient.OutcomeUnknownException.class, failure());
    }

    @Test
    void whatTheControllerDoesNotKnowIsUnknown() {
        answer = Future.succeededFuture(new CommandResult(Status.UNKNOWN, 0, "the leadership is over"));
        assertInstanceOf(AdminClient.OutcomeUnknownException.class, failure());
    }
}
