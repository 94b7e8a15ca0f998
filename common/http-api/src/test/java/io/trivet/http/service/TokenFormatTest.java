package io.trivet.http.service;

import static io.trivet.fixture.FixedValues.ID;
import static io.trivet.fixture.FixedValues.KEY;
import static io.trivet.fixture.FixedValues.OTHER_KEY;
import static io.trivet.fixture.FixedValues.STAMP;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.VALUE;

import io.trivet.auth.SampleUsers;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.trivet.http.server.EntityTags;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the samples of the tokens that clients keep, and of the hashes that recognize their retries. */
final class TokenFormatTest {

    @Test
    void tokens() throws IOException {
        SampleFile file = new SampleFile("tokens");
        file.add(
                new SampleFormat<>(
                        EntityTags::format,
                        etag -> EntityTags.toStamp(etag.replace("\"", "")).orElseThrow()),
                "etag",
                STAMP);
        file.add(new SampleFormat<>(ListParameters::encodeToken, ListParameters::decodeToken), "list-cursor", KEY);
        file.verify();
    }

    /** A retry may reach a node of another release, which must not mistake it for a different request. */
    @Test
    void fingerprints() throws IOException {
        SampleFile file = new SampleFile("fingerprints");
        Map<String, Action> actions = Map.of(
                "put",
                new Action.Put(VALUE.bytes(), "text/plain", 60_000, Optional.of(new Action.Saved(7, TIME))),
                "delete",
                new Action.Delete(),
                "increment",
                new Action.Increment(-1, 60_000, 100, Action.Increment.NO_MIN),
                "increment-with-min",
                new Action.Increment(-1, 60_000, 100, -5),
                "touch",
                new Action.Touch(60_000),
                "acquire",
                new Action.Acquire(ID, "owner", 3, 5_000, 400),
                "renew",
                new Action.Renew(ID),
                "release",
                new Action.Release(ID),
                "abandon",
                new Action.Abandon(ID, 40));
        actions.forEach((name, action) -> file.addResult(name, RequestFingerprint.of(KEY, action, Precondition.NONE)));
        Precondition condition =
                new Precondition(new Precondition.Match.Tags(List.of(STAMP)), Precondition.Match.ANY, 7);
        file.addResult(
                "transaction",
                RequestFingerprint.of(
                        List.of(new Condition.Matches(KEY, condition), new Condition.Held(OTHER_KEY, ID)),
                        List.of(new TransactionRequest.Item(KEY, new Action.Get()))));
        file.addResult("of-one-user", RequestFingerprint.restrictTo(SampleUsers.WRITER, 0x12345678));
        file.verify();
    }
}
