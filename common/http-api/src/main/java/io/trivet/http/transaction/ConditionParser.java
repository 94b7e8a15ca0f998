package io.trivet.http.transaction;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Precondition;
import io.trivet.http.lock.LockParameters;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.PreconditionParser;
import io.trivet.http.service.RequestFieldParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Parses one condition of a transaction. An instance collects the fields, which may come in any order. */
final class ConditionParser {
    private static final String FIELDS =
            "key, if_match, if_none_match, version, lock, lease, fencing_number and prefix";

    private final JsonReader input;
    private final List<Precondition> tests = new ArrayList<>(1);
    private Optional<Bytes> key = Optional.empty();
    private Optional<String> lock = Optional.empty();
    private Optional<UUID> lease = Optional.empty();
    private Optional<String> prefix = Optional.empty();
    private long fencingNumber = Condition.Held.ANY_GRANT;

    private ConditionParser(JsonReader input) {
        this.input = input;
    }

    static Condition read(JsonReader input) throws IOException {
        ConditionParser parser = new ConditionParser(input);
        input.object("A condition", parser::readField);
        boolean isOnLock = parser.lock.isPresent()
                || parser.lease.isPresent()
                || parser.prefix.isPresent()
                || parser.fencingNumber != Condition.Held.ANY_GRANT;
        return isOnLock ? parser.held() : parser.matches();
    }

    private void readField(String name) throws IOException {
        switch (name) {
            case "key" -> key = Optional.of(RequestFieldParser.key(input.string(name)));
            case "if_match", "if_none_match" -> tests.add(onEtag(name));
            case "version" -> tests.add(atVersion(input.integer(name)));
            case "lock" -> lock = Optional.of(input.string(name));
            case "lease" -> lease = Optional.of(leaseId(input.string(name)));
            case "fencing_number" -> fencingNumber = checkFencingNumber(input.integer(name));
            case "prefix" -> prefix = Optional.of(input.string(name));
            default -> throw input.unknownField(name, FIELDS);
        }
    }

    private Precondition onEtag(String name) throws IOException {
        Optional<String> etag = Optional.of(input.string(name));
        try {
            return name.equals("if_match")
                    ? PreconditionParser.of(etag, Optional.empty())
                    : PreconditionParser.of(Optional.empty(), etag);
        } catch (ProblemException problem) {
            if (problem.type() != ProblemType.MALFORMED_HEADER) {
                throw problem;
            }
            throw JsonReader.malformed("'" + name + "' must be * or an ETag, including the ETag's double quotes.");
        }
    }

    private static Precondition atVersion(long version) {
        if (version < 0 || version == Long.MAX_VALUE) {
            throw JsonReader.malformed("'version' must be the key's current version, or 0 for an absent key.");
        }
        return Precondition.ifNextVersion(version + 1);
    }

    private static UUID leaseId(String text) {
        return RequestFieldParser.uuid(text)
                .orElseThrow(() -> JsonReader.malformed(
                        "'lease' must be the 'lease_id' that you got when you acquired the lock."));
    }

    private static long checkFencingNumber(long number) {
        if (number < 1) {
            throw JsonReader.malformed("'fencing_number' must be the number that you got when you acquired the lock.");
        }
        return number;
    }

    private Condition held() {
        if (key.isPresent() || !tests.isEmpty()) {
            throw JsonReader.malformed(
                    "A condition on a lock accepts only 'lock', 'lease', 'fencing_number' and 'prefix'.");
        }
        if (lock.orElse("").isEmpty() || lease.isEmpty()) {
            throw JsonReader.malformed("A condition on a lock needs the lock's name in 'lock', and 'lease'.");
        }
        return new Condition.Held(
                RequestFieldParser.key(LockParameters.prefix(prefix) + lock.get()), lease.get(), fencingNumber);
    }

    private Condition matches() {
        Bytes requiredKey = key.orElseThrow(() -> JsonReader.malformed("'key' or 'lock' is required."));
        if (tests.size() != 1) {
            throw JsonReader.malformed("A condition needs exactly one of 'if_match', 'if_none_match' and 'version'.");
        }
        return new Condition.Matches(requiredKey, tests.get(0));
    }
}
