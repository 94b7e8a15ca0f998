package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Copies keys that have the media types which Consul's port gives to held keys. */
@ExtendWith(TrivetExtension.class)
@Timeout(120)
class CliHeldKeysIT {
    private static final String FREE = "application/octet-stream;consul-lock=1";
    private static final String HELD_BY_A = FREE.replace(";", ";consul-session=" + new UUID(0, 1) + ";");
    private static final String HELD_BY_B = FREE.replace(";", ";consul-session=" + new UUID(0, 2) + ";");
    private static final String EPHEMERAL = HELD_BY_A.replace(";consul-lock", ";consul-behavior=delete;consul-lock");

    private final String url;

    CliHeldKeysIT(TrivetCluster cluster) {
        url = cluster.url("w1");
    }

    @Test
    void anExportNamesNoHolder() {
        put("exported/data", "A", HELD_BY_A);
        put("exported/lock", "A", EPHEMERAL);
        assertEquals(
                JsonArray.of(entry("data", FREE)),
                new JsonArray(trivet("export exported/", "").out()));
    }

    @Test
    void anImportOfAnOldExportMovesNoLock() {
        put("imported/taken", "B", HELD_BY_B);
        put("imported/new", "B", HELD_BY_B);
        put("imported/released", "B", FREE);
        JsonArray file =
                JsonArray.of(entry("taken", HELD_BY_A), entry("released", HELD_BY_A), entry("lock", EPHEMERAL));
        trivet("import imported/ --delete --yes", file.encode()).exits(4);
        assertStored("imported/taken", "B", HELD_BY_B);
        assertStored("imported/new", "B", HELD_BY_B);
        assertStored("imported/released", "A", FREE);
        trivet("txn if-absent imported/lock get imported/lock", "").exits(0);
    }

    @Test
    void aRestoreMovesNoLock(@TempDir Path folder) {
        put("restored/taken", "A", HELD_BY_A);
        put("restored/released", "A", HELD_BY_A);
        trivet("backup --to " + folder + "/ --prefix restored/", "").exits(0);
        put("restored/taken", "B", HELD_BY_B);
        put("restored/released", "B", FREE);
        trivet("restore " + folder + "/ --prefix restored/ --existing overwrite --yes", "")
                .exits(6);
        assertStored("restored/taken", "B", HELD_BY_B);
        assertStored("restored/released", "A", FREE);
    }

    private static JsonObject entry(String key, String type) {
        return JsonObject.of("key", key, "type", type, "text", "A");
    }

    private void put(String key, String value, String type) {
        trivet("put " + key + " --content-type " + type, value).exits(0);
    }

    private void assertStored(String key, String value, String type) {
        JsonObject stored = trivet("get -o json " + key, "").json();
        assertEquals(type, stored.getString("type"));
        assertEquals(value, trivet("get " + key, "").out());
    }

    private CliRun trivet(String line, String input) {
        return CliRun.of(url, "", input.getBytes(StandardCharsets.UTF_8), "--timeout 30s " + line);
    }
}
