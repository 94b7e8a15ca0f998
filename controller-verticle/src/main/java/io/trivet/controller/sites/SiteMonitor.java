package io.trivet.controller.sites;

import io.trivet.core.link.SiteReport;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.telemetry.Metrics;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the reports of the links into metrics, and logs their changes. */
final class SiteMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SiteMonitor.class);

    private final Consumer<Map<List<String>, Long>> lag;
    private final Consumer<Map<List<String>, Long>> up;
    private final Consumer<Map<List<String>, Long>> waiting;

    private SiteReport last = SiteReport.NONE;

    SiteMonitor(Metrics metrics) {
        this.lag = metrics.changingGauges("site.lag.seconds", "This site has all that the other had so long ago");
        this.up = metrics.changingGauges("site.link.up", "1 unless the link from the other site fails");
        this.waiting = metrics.changingGauges("site.plan.waiting", "1 while the applied plan is not in effect");
    }

    void show(SiteOffer offer, SiteReport report) {
        lag.accept(bySite(report, link -> link.lagMillis(report.at()) / 1_000));
        up.accept(bySite(report, link -> link.error().isEmpty() ? 1L : 0L));
        waiting.accept(offer.equals(SiteOffer.NONE) ? Map.of() : Map.of(List.of(), report.confirms(offer) ? 0L : 1L));
        if (report.planVersion() > last.planVersion()) {
            LOG.info(
                    "This site follows version {} of the plan, with the sites {}",
                    report.planVersion(),
                    offer.plan().sites().keySet());
        }
        report.links().forEach(this::logChange);
        last = report;
    }

    private void logChange(SiteReport.Link link) {
        boolean wasDown =
                last.link(link.source()).flatMap(SiteReport.Link::error).isPresent();
        if (link.error().isPresent() && !wasDown) {
            LOG.warn(
                    "The link from the site {} is down: {}",
                    link.source().name(),
                    link.error().get());
        } else if (link.error().isEmpty() && wasDown) {
            LOG.info("The link from the site {} works again", link.source().name());
        }
    }

    private static Map<List<String>, Long> bySite(SiteReport report, Function<SiteReport.Link, Long> value) {
        return report.links().stream()
                .collect(Collectors.toMap(link -> List.of("site", link.source().name()), value));
    }
}
