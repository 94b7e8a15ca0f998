package io.trivet.junit5;

import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.PostgresBinaries;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Trivet server, unpacked into the user's cache. The test kit carries the server's jars as resources, not as
 * dependencies. So the server and the application cannot change each other's libraries or logging.
 *
 * @param cache holds everything that belongs to this build of the server and of PostgreSQL
 */
record ServerInstallation(DirectoryCache cache, String classPath, PostgresBinaries postgres) {
    private static final String BUNDLE = "io/trivet/junit5/server/";
    private static final String ARCHIVE = "classes.jsa";
    private static final Duration KEEP_UNUSED = Duration.ofDays(2);
    private static final long ARCHIVE_TIMEOUT_SECONDS = 120;

    static ServerInstallation install() throws IOException {
        PostgresBinaries postgres = PostgresBinaries.current();
        URL server = ServerInstallation.class.getResource("/" + BUNDLE + "trivet-launcher.jar");
        if (server == null || !(server.openConnection() instanceof JarURLConnection connection)) {
            // In Trivet's own source tree, the test kit may not be packaged yet.
            String classPath = System.getProperty("java.class.path");
            return new ServerInstallation(cacheFor(postgres + classPath), classPath, postgres);
        }
        connection.setUseCaches(false);
        try (JarFile kit = connection.getJarFile()) {
            return unpack(kit, postgres);
        }
    }

    private static ServerInstallation unpack(JarFile kit, PostgresBinaries postgres) throws IOException {
        List<JarEntry> jars = kit.stream()
                .filter(entry -> entry.getName().startsWith(BUNDLE) && !entry.isDirectory())
                .toList();
        DirectoryCache cache =
                cacheFor(postgres + " " + jars.stream().map(JarEntry::getCrc).toList());
        Path lib = cache.get("lib", directory -> {
            for (JarEntry jar : jars) {
                try (InputStream content = kit.getInputStream(jar)) {
                    Files.copy(content, fileOf(jar, directory));
                }
            }
        });
        String classPath =
                jars.stream().map(jar -> fileOf(jar, lib).toString()).collect(Collectors.joining(File.pathSeparator));
        return new ServerInstallation(cache, classPath, postgres);
    }

    private static Path fileOf(JarEntry jar, Path directory) {
        return directory.resolve(Path.of(jar.getName()).getFileName());
    }

    private static DirectoryCache cacheFor(String build) throws IOException {
        DirectoryCache builds = DirectoryCache.named("test-kit");
        Path home = builds.get(Integer.toHexString(build.hashCode()), created -> deleteUnused(builds));
        return new DirectoryCache(Files.setLastModifiedTime(home, FileTime.from(Instant.now())));
    }

    private static void deleteUnused(DirectoryCache builds) throws IOException {
        try (Stream<Path> all = Files.list(builds.home())) {
            for (Path build : all.filter(Files::isDirectory).toList()) {
                if (Files.getLastModifiedTime(build)
                        .toInstant()
                        .plus(KEEP_UNUSED)
                        .isBefore(Instant.now())) {
                    FileTrees.delete(build);
                }
            }
        }
    }

    /** Returns the command that runs one cluster. */
    ProcessBuilder clusterCommand(boolean realistic) throws IOException {
        List<String> options = new ArrayList<>(List.of("-Xmx64m"));
        // Java cannot archive classes from directories.
        if (classPath.startsWith(cache.home().toString())) {
            String jvm = Integer.toHexString((System.getProperty("java.home") + Runtime.version()).hashCode());
            Path archive = cache.get("java-" + jvm, this::createClassArchive).resolve(ARCHIVE);
            String option = "-XX:SharedArchiveFile=" + archive;
            options.addAll(List.of(option, "-Dtrivet.jvm.archive=" + option));
        }
        ProcessBuilder builder =
                java(options, "io.trivet.local.TestKitServer", cache.home().toString());
        if (!realistic) {
            // The nodes inherit this option. Most tests are too short for the optimizing compiler to pay off.
            builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        }
        return builder;
    }

    /** If this fails, the log stays in the directory, and nodes only start more slowly. */
    private void createClassArchive(Path directory) throws IOException {
        Process process = java(
                        List.of("-XX:ArchiveClassesAtExit=" + directory.resolve(ARCHIVE)),
                        "io.trivet.server.NodeMain",
                        "io.trivet.local.ClassArchiveVerticle")
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        process.onExit()
                .completeOnTimeout(process, ARCHIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .destroy();
    }

    private ProcessBuilder java(List<String> options, String mainClass, String argument) {
        List<String> command = new ArrayList<>();
        // In its own session, the program can clean up even if the test's whole process group is killed.
        Stream.of("/usr/bin/setsid")
                .filter(tool -> Files.isExecutable(Path.of(tool)))
                .forEach(command::add);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xlog:cds*=off"));
        command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, mainClass, argument));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // The application's agents, debug ports and settings are not meant for the server.
        builder.environment().keySet().removeIf(name -> name.matches("(TRIVET|OTEL)_.*|.*JAVA_(TOOL_)?OPTIONS"));
        builder.environment().put("POSTGRES_HOME", postgres.home().toString());
        return builder;
    }
}
