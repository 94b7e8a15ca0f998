package io.trivet.core.history;

import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.upTo;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.format.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All history rules of the cluster. Their prefixes do not overlap. Each partition has a copy in its metadata.
 *
 * @param version grows with each change, so that a late message is ignored (rule accept-only-newer-history-rules)
 */
public record HistoryRules(long version, List<HistoryRule> all) {
    public static final HistoryRules NONE = new HistoryRules(0, List.of());

    /** Each write compares its key with all rules. */
    public static final int MAX_RULES = 64;

    private static final Format<HistoryRule> RULE =
            fields(HistoryRule.class, BYTES, upTo(HistoryRule.MAX_VERSIONS), LONG, LONG, LONG);
    private static final Format<HistoryRules> FORMAT = fields(HistoryRules.class, LONG, RULE.list());

    /** Decodes the rules of one leader only when they have changed, because every write needs them. */
    public static final class Cache {
        private Bytes encoded = Bytes.EMPTY;
        private HistoryRules decoded = NONE;

        public HistoryRules of(PartitionMetadata metadata) {
            if (!metadata.historyRules().equals(encoded)) {
                decoded = decode(metadata.historyRules());
                encoded = metadata.historyRules();
            }
            return decoded;
        }
    }

    public Optional<HistoryRule> covering(Bytes key) {
        for (HistoryRule rule : all) {
            if (key.startsWith(rule.prefix())) {
                return Optional.of(rule);
            }
        }
        return Optional.empty();
    }

    public Optional<HistoryRule> overlapping(Bytes prefix) {
        return all.stream().filter(rule -> rule.prefix().overlaps(prefix)).findFirst();
    }

    /** Whether some partitions may not record the changes of a prefix yet. */
    public boolean hasNewRule() {
        return all.stream().anyMatch(rule -> rule.enforcedAgeMillis() == 0);
    }

    public List<HistoryRule> without(Bytes prefix) {
        return all.stream().filter(rule -> !rule.prefix().equals(prefix)).toList();
    }

    /** Adds a rule, or changes its limits. No other rule may overlap the prefix. */
    public List<HistoryRule> with(Bytes prefix, int versions, long ageMillis) {
        HistoryRule old = covering(prefix).orElse(HistoryRule.DEFAULT);
        long enforcedAgeMillis = Math.min(old.enforcedAgeMillis(), ageMillis);
        List<HistoryRule> rules = new ArrayList<>(without(prefix));
        rules.add(new HistoryRule(prefix, versions, ageMillis, old.since(), enforcedAgeMillis));
        return rules;
    }

    public PartitionMetadata installIn(PartitionMetadata metadata) {
        return version > decode(metadata.historyRules()).version ? metadata.withHistoryRules(encode()) : metadata;
    }

    public Bytes encode() {
        ByteWriter out = new ByteWriter();
        FORMAT.write(out, this);
        return Bytes.of(out.toByteArray());
    }

    public static HistoryRules decode(Bytes bytes) {
        ByteReader in = new ByteReader(bytes.array());
        HistoryRules rules = bytes.isEmpty() ? NONE : FORMAT.read(in);
        in.requireEnd();
        return rules;
    }
}
