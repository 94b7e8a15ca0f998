package io.trivet.transport.message;

import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.ID;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.PARTITION;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.map;
import static io.trivet.core.format.Formats.oneOf;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.backup.FencingFloor;
import io.trivet.core.data.Intent;
import io.trivet.core.data.IntentCodec;
import io.trivet.core.format.Format;
import io.trivet.core.format.FormatTable;
import io.trivet.core.format.Formats;
import io.trivet.core.history.HistoryRules;
import java.util.List;

/** The part of {@link RpcCodec} that encodes the requests of backups and restores, and their responses. */
final class BackupCodec {
    private static final Format<Long> FLOOR =
            LONG.requiring(floor -> floor >= 0 && floor < FencingFloor.LIMIT, "fencing floor out of range");
    private static final Format<Integer> DATA_PARTITION =
            PARTITION.requiring(partition -> partition >= 0, "a backup of the cluster map");

    private static final Format<Step> STEP = new FormatTable<Step>("step of a backup")
            .add(0, Step.Start.class, BYTES)
            .add(1, Step.Copy.class, BYTES, INT)
            .add(2, Step.TakeChanges.class, INT, BOOLEAN, INT)
            .add(3, Step.Check.class)
            .add(4, Step.End.class)
            .add(5, Step.RaiseFencingFloor.class, FLOOR)
            .add(6, Step.InstallHistoryRules.class, BYTES.as(HistoryRules::decode, HistoryRules::encode));

    static final Format<BackupRequest> REQUEST =
            fields(BackupRequest.class, DATA_PARTITION, ID, LONG, LONG, LONG, STEP);

    private static final Format<Status> STATUS =
            oneOf(List.of(Status.DONE, Status.MORE, Status.NOT_NOW, Status.START_AGAIN, Status.IN_DOUBT, Status.FULL));
    private static final Format<Intent> INTENT = Formats.of(IntentCodec::write, IntentCodec::read);

    static final Format<BackupResponse> RESPONSE =
            fields(BackupResponse.class, STATUS, ListCodec.KEYS, BYTES.list(), map(BYTES, INTENT));

    private BackupCodec() {}
}
