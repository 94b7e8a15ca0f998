package io.trivet.core.sharing;

import io.trivet.core.data.Operation;

/** A row from another site, with the plan and the round in which it was read. */
public record PulledRow(long planHash, SiteId source, long round, SharedRow row) {
    public Operation.Action.Merge toAction() {
        return new Operation.Action.Merge(SiteCodec.encode(this));
    }
}
