package io.trivet.simulation.site;

import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkTransport;
import io.trivet.core.link.PullPage;
import io.trivet.core.link.PullResponder;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.sharing.SiteId;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.model.SimCluster;
import io.trivet.simulation.model.SimGateway;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries the link requests of one run of a gateway, within its site and to the others. */
final class SimLinkTransport implements LinkTransport {
    private static final int LINK_TIMEOUT_MILLIS = 200;
    private static final int PULL_TIMEOUT_MILLIS = 700;

    private final SiteSimulation run;
    private final SimSite site;
    private final SimCluster cluster;
    private final SimGateway gateway;
    private final SimScheduler time;

    SimLinkTransport(SiteSimulation run, SimSite site, SimGateway gateway) {
        this.run = run;
        this.site = site;
        this.cluster = site.cluster();
        this.gateway = gateway;
        this.time = gateway.time();
    }

    @Override
    public Future<PullPage> send(LinkRequest request) {
        if (!gateway.isReady()) {
            return Future.failedFuture("the gateway knows no leaders yet");
        }
        Promise<PullPage> response = withTimeout(LINK_TIMEOUT_MILLIS);
        int worker = gateway.knownLeader(request.partition());
        cluster.call(
                        gateway.address(),
                        worker,
                        time,
                        process -> process.lane(request.partition())
                                .handle(request)
                                .onFailure(site::onFailure)
                                .map(Optional::of)
                                .otherwise(Optional.empty()))
                .onSuccess(page -> {
                    cluster.trace().add(() -> "w" + worker + " answers " + request + ": " + page);
                    page.ifPresentOrElse(response::tryComplete, () -> response.tryFail("the request was refused"));
                });
        return response.future();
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
        SimGateway answering = source.cluster().pickGateway(source.cluster().random());
        if (answering.isReady()) {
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
