package io.trivet.backup.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * The start of a backup file.
 *
 * @param moment the time at which the cluster had exactly the keys of this backup
 * @param prefix empty for a backup of all keys
 * @param release the release of the node that served the backup
 * @param planVersion the version of the plan of linked sites, or 0
 * @param users the users of the cluster with the hashes of their tokens, if an operator has asked for them
 * @param teams the users, quotas and history rules, as in a teams file
 */
public record BackupHeader(
        String clusterId,
        Instant moment,
        String prefix,
        String release,
        int planVersion,
        Optional<JsonObject> users,
        Optional<JsonObject> teams) {
    private static final byte[] MAGIC = "TRIVETBK".getBytes(StandardCharsets.US_ASCII);
    private static final int FORMAT_VERSION = 1;

    public BackupHeader(String clusterId, Instant moment, String prefix, String release, int planVersion) {
        this(clusterId, moment, prefix, release, planVersion, Optional.empty(), Optional.empty());
    }

    public BackupHeader with(Optional<JsonObject> savedUsers, Optional<JsonObject> savedTeams) {
        return new BackupHeader(clusterId, moment, prefix, release, planVersion, savedUsers, savedTeams);
    }

    /** Leaves out the users and the teams, because commands print the result. */
    public JsonObject toJson() {
        JsonObject json = JsonObject.of(
                "cluster_id", clusterId, "moment", moment.toString(), "prefix", prefix, "release", release);
        return planVersion == 0 ? json : json.put("plan_version", planVersion);
    }

    void write(DataOutput out) throws IOException {
        JsonObject fields = toJson();
        users.ifPresent(saved -> fields.put("users", saved));
        teams.ifPresent(saved -> fields.put("teams", saved));
        byte[] json = fields.toBuffer().getBytes();
        out.write(MAGIC);
        out.writeShort(FORMAT_VERSION);
        out.writeInt(json.length);
        out.write(json);
    }

    static BackupHeader read(DataInput in) throws IOException {
        if (!Arrays.equals(MAGIC, BackupEntry.readBytes(in, MAGIC.length))) {
            throw notABackup();
        }
        int version = in.readUnsignedShort();
        if (version != FORMAT_VERSION) {
            throw new IOException("the backup has format " + version + ", which needs a newer release of trivet");
        }
        byte[] bytes = BackupEntry.readBytes(in, in.readInt());
        try {
            JsonObject json = new JsonObject(Buffer.buffer(bytes));
            return new BackupHeader(
                    json.getString("cluster_id"),
                    Instant.parse(json.getString("moment")),
                    Objects.requireNonNull(json.getString("prefix")),
                    json.getString("release"),
                    json.getInteger("plan_version", 0),
                    Optional.ofNullable(json.getJsonObject("users")),
                    Optional.ofNullable(json.getJsonObject("teams")));
        } catch (RuntimeException malformed) {
            throw new DamagedBackupException("its header is malformed");
        }
    }

    static IOException notABackup() {
        return new DamagedBackupException();
    }
}
