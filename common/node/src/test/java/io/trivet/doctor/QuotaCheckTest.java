package io.trivet.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.topology.Quota;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaCheckTest {
    private static String summary(long bytes, boolean showsPrefixes) {
        Quota quota = new Quota(Bytes.utf8("shop/"), 1_000, Quota.NO_LIMIT);
        QuotaStatus status = new QuotaStatus(quota, new QuotaUse(5, bytes, 0, 0, 0), Optional.empty());
        return new QuotaCheck(List.of(status), showsPrefixes).quotas().summary();
    }

    @Test
    void warnsFromEightyPercentAndHidesThePrefixFromOtherTeams() {
        assertEquals("All quotas have room.", summary(799, true));
        assertEquals("The quota of 'shop/' is 80 % full.", summary(800, true));
        assertEquals("A quota is full.", summary(1_000, false));
    }
}
