package io.trivet.core.link;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.CURSOR;
import static io.trivet.fixture.FixedValues.EU;
import static io.trivet.fixture.FixedValues.OPERATION;
import static io.trivet.fixture.FixedValues.PAGE;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.US;

import io.trivet.core.data.Operation;
import io.trivet.core.format.Format;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the samples of the messages between sites, and of the stored state of their links. */
final class LinkFormatTest {

    private static <T> SampleFormat<T> format(Format<T> format) {
        return SampleFormat.ofBytes(value -> SiteCodec.encode(value, format), bytes -> SiteCodec.decode(bytes, format));
    }

    @Test
    void links() throws IOException {
        SampleFile file = new SampleFile("links");
        file.add(
                format(LinkCodec.PULL),
                "pull",
                new PullResponder.Request(5, -1, EU, "cluster-a", US, List.of(PullCursor.START, CURSOR)));
        file.add(
                format(LinkCodec.PULLED),
                "pulled",
                new PullResponder.Response(
                        12, List.of(BALLOT), 128, new TreeMap<>(Map.of(3, PAGE)), Optional.of("late")));
        file.add(
                format(LinkCodec.PROGRESS),
                "progress",
                new LinkProgress(5, 12, List.of(new LinkProgress.Position(CURSOR, 13))));
        file.addEach(
                format(LinkCodec.REPORT),
                "report",
                SiteReport.State.values(),
                state -> new SiteReport(
                        TIME,
                        5,
                        Optional.of("obstacle"),
                        List.of(new SiteReport.Link(US, state, TIME - 1, Optional.of("error")))));
        file.addResult("keys-of-records", keysOfRecords());
        file.addResult("restored-version", recordOfRestoredVersion());
        file.verify(PullResponder.Request.class, PullResponder.Response.class, LinkProgress.class, SiteReport.class);
    }

    private static List<String> keysOfRecords() {
        List<String> keys = new ArrayList<>();
        SiteRecords records = new SiteRecords(request -> {
            keys.add(HexFormat.of().formatHex(request.key().array()));
            return Future.failedFuture("only the key counts");
        });
        records.offer();
        records.report();
        records.currentRound();
        records.progress(EU, US);
        return keys;
    }

    private static List<String> recordOfRestoredVersion() {
        List<String> keyAndValue = new ArrayList<>();
        SiteRecords records = new SiteRecords(request -> {
            if (request.action() instanceof Operation.Action.Put put) {
                keyAndValue.add(HexFormat.of().formatHex(request.key().array()));
                keyAndValue.add(put.value().text());
            }
            return Future.succeededFuture(new GatewayResult.Found(OPERATION, 0, Optional.empty()));
        });
        records.raiseRestoredVersion(12);
        return keyAndValue;
    }
}
