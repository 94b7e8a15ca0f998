package io.trivet.core.quota;

import io.trivet.core.data.Bytes;
import java.util.List;

/** The writes that a quota refuses. Each rule refuses more than the rule before it. */
public enum QuotaRule {
    NONE,
    NO_NEW_KEYS,
    NO_GROWTH;

    /** Of nested quotas, all apply. */
    public static QuotaRule of(Bytes key, List<QuotaStatus> quotas) {
        QuotaRule rule = NONE;
        for (QuotaStatus status : quotas) {
            if (key.startsWith(status.quota().prefix()) && status.rule().compareTo(rule) > 0) {
                rule = status.rule();
            }
        }
        return rule;
    }
}
