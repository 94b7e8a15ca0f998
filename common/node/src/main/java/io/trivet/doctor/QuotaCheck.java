package io.trivet.doctor;

import io.trivet.core.quota.QuotaStatus;
import io.trivet.doctor.CheckResult.Finding;
import java.util.List;

/**
 * Finds the quotas that are full or nearly full. A full quota is only a warning, because the cluster is healthy.
 *
 * @param showsPrefixes false for a user who may not read all keys
 */
record QuotaCheck(List<QuotaStatus> all, boolean showsPrefixes) {
    CheckResult quotas() {
        List<Finding> findings = all.stream()
                .filter(QuotaStatus::needsWarning)
                .map(this::finding)
                .toList();
        return CheckResult.of("quotas", all.isEmpty() ? "No prefix has a quota." : "All quotas have room.", findings);
    }

    private Finding finding(QuotaStatus status) {
        String quota =
                showsPrefixes ? "The quota of '" + status.quota().prefix().text() + "'" : "A quota";
        return new Finding(
                CheckResult.Status.WARNING,
                quota + (status.isFull() ? " is full." : " is " + status.percent() + " % full."),
                "A full quota refuses the writes that add data.",
                "See 'trivet quota list'. " + status.advice());
    }
}
