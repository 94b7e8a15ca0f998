package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Turns an installation into a made-up later release, for the tests of upgrades. That release has a new table and a new
 * column. From cluster version 6 on, it fills the table, and adds a field to each row and to the cluster map.
 */
public final class NextRelease {
    public static final String NAME = "99.0.0";
    public static final String NEW_TABLE = "notes";

    private static final SourcePatch PATCH = in("Release")
            .replace("Release.class.getPackage().getImplementationVersion()", '"' + NAME + '"')
            .replace(", 5, 5)", ", 5, 6)")
            .andIn("DatabaseSchema")
            .insertAfter(
                    "script(\"schema.sql\")",
                    ", \"create table " + NEW_TABLE + " (version int primary key);"
                            + " alter table rows add column origin text not null default '';\"")
            .andIn("SaveClusterStateStatement")
            .insertAfter(
                    "Fence.WRITE_GUARD +",
                    "\", t as (insert into " + NEW_TABLE + " select $10::int from f where $10::int > 5"
                            + " on conflict do nothing)\" +")
            // The compiler has copied the statement into this class.
            .andIn("LaneConnector")
            .insertAfter("class LaneConnector", "")
            .andIn("ClusterMapCodec")
            .insertAfter(
                    "out.writeVarint(header.clusterVersion());",
                    "if (header.clusterVersion() > 5) out.writeString(\"new field\");")
            .insertBefore("return new ClusterMap.Header(", "if (clusterVersion > 5) in.readString();")
            .andIn("LaneReplicas")
            .insertAfter(
                    "map = Optional.of(newer);",
                    "if (newer.clusterVersion() > 5) io.trivet.core.data.RowCodec.next = true;")
            .andIn("RowCodec")
            .insertBefore("private RowCodec()", "public static volatile boolean next;")
            .insertAfter(
                    "public static void write(ByteWriter out, Row row) {",
                    "if (next) { out.writeByte(64); out.writeString(\"new field\"); }")
            .replace(
                    "return read(in, in.readByte(ROW_FLAGS | HAS_TRANSACTIONS));",
                    "int flags = in.readByte(64); if (flags == 64) { in.readString(); return read(in); }"
                            + " return read(in, flags);")
            // The row within an intent has the new field too.
            .replace(
                    "int flags = in.readByte(ROW_FLAGS);",
                    "int flags = in.readByte(64); if (flags == 64) { in.readString(); flags = in.readByte(); }");

    private NextRelease() {}

    /** Takes the directory with the jars. They must also be on the class path. */
    public static void main(String[] arguments) throws IOException {
        patch(Path.of(arguments[0]));
    }

    /** Replaces the changed classes in the jars of this directory. */
    public static void patch(Path lib) throws IOException {
        Map<String, byte[]> classes = PATCH.compile();
        List<Path> jars;
        try (Stream<Path> files = Files.list(lib)) {
            jars = files.filter(file -> file.getFileName().toString().matches("trivet.*\\.jar"))
                    .toList();
        }
        for (Path jar : jars) {
            try (FileSystem content = FileSystems.newFileSystem(jar)) {
                for (Map.Entry<String, byte[]> patched : classes.entrySet()) {
                    Path file = content.getPath(patched.getKey().replace('.', '/') + ".class");
                    if (Files.exists(file)) {
                        Files.write(file, patched.getValue());
                    }
                }
            }
        }
    }
}
