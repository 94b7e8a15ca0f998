package io.trivet.simulation.site;

import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.link.LinkTransport;
import io.trivet.core.link.PullPage;
import io.trivet.core.link.PullResponder;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.sharing.SiteId;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.node.NodeCluster;
import io.trivet.simulation.node.SimNode;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Carries the link requests of one run of a gateway, within its site and to the others. */
final class SimLinkTransport implements LinkTransport {
    private static final int LINK_TIMEOUT_MILLIS = 200;
    private static final int PULL_TIMEOUT_MILLIS = 700;

    /** RPC carries only the message of a failure. These are the messages of Java's own exceptions. */
    private static final Pattern MESSAGE_OF_BUG = Pattern.compile("null|No value present|out of bounds|cannot be cast");

    private final SiteSimulation run;
    private final SimSite site;
    private final NodeCluster cluster;
    private final SimNode gateway;
    private final SimScheduler time;
    private final LinkRequestClient leaders;

    SimLinkTransport(SiteSimulation run, SimSite site, SimNode gateway) {
        this.run = run;
        this.site = site;
        this.cluster = site.cluster();
        this.gateway = gateway;
        this.time = gateway.time();
        this.leaders = gateway.linkRequests();
    }

    @Override
    public Future<PullPage> send(LinkRequest request) {
        Promise<PullPage> response = withTimeout(LINK_TIMEOUT_MILLIS);
        leaders.send(request)
                .andThen(page -> cluster.trace().add(() -> gateway + " has sent " + request + ": " + page))
                .onFailure(this::checkIsExpected)
                .onComplete(response::tryComplete, response::tryFail);
        return response.future();
    }

    private void checkIsExpected(Throwable cause) {
        if (cause instanceof RpcException.RemoteFailure
                && MESSAGE_OF_BUG.matcher(cause.getMessage()).find()) {
            run.report("internal error at a leader of " + site + ": " + cause.getMessage());
        }
    }

    @Override
    public Future<PullResponder.Response> pull(SiteId source, PullResponder.Request request) {
        Promise<PullResponder.Response> response = withTimeout(PULL_TIMEOUT_MILLIS);
        SimSite other = run.site(source);
        run.send(
                site,
                other,
                () -> answer(
                        other,
                        request,
                        answer -> run.send(other, site, () -> {
                            run.rows().onOffered(site, answer);
                            run.maybeFreeze(gateway, answer);
                            time.deliver(() -> {
                                cluster.trace().add(() -> gateway + " has pulled from " + other + ": " + answer);
                                response.tryComplete(answer);
                            });
                        })));
        return response.future();
    }

    private void answer(SimSite source, PullResponder.Request request, Consumer<PullResponder.Response> respond) {
        SimNode answering = source.pickGateway();
        if (answering.canRoute()) {
            PullResponder pulls = new PullResponder(
                    new SiteRecords(answering.gateway()::submit),
                    new SimLinkTransport(run, source, answering),
                    source.local(),
                    source.settings());
            answering
                    .time()
                    .deliver(() -> pulls.pull(request, () -> false)
                            .onFailure(source::onFailure)
                            .onSuccess(respond::accept));
        }
    }

    private <T> Promise<T> withTimeout(long millis) {
        Promise<T> response = Promise.promise();
        time.schedule(millis, () -> response.tryFail("no answer in time"));
        return response;
    }
}
