package io.trivet.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trivet.controller.ControllerVerticle;
import io.trivet.fixture.TestRun;
import io.trivet.settings.SettingGroup;
import io.trivet.worker.WorkerVerticle;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Trivet's routes, settings and image properties from their sources, for comparison with the manifests. */
final class ProductFacts {
    private static final Path DEPLOY = TestRun.ROOT.resolve("deploy");
    /** Another test keeps this document in line with the real routes. */
    private static final String ROUTES = "/io/trivet/http/openapi.yaml";

    private ProductFacts() {}

    static boolean serves(String path) {
        try (InputStream document = ProductFacts.class.getResourceAsStream(ROUTES)) {
            JsonNode routes = new YAMLMapper().readTree(document).get("paths");
            return routes.path(path).has("get");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<SettingGroup> settings(String kind) {
        return kind.equals("controller") ? ControllerVerticle.settings() : WorkerVerticle.settings();
    }

    /** The image holds the contents of deploy/container in /trivet. */
    static boolean hasScript(String path) {
        return path.startsWith("/trivet/")
                && Files.isExecutable(DEPLOY.resolve("container").resolve(path.substring("/trivet/".length())));
    }

    static long imageUserId() {
        return firstNumber(read("Dockerfile"), "(?m)^USER (\\d+):\\d+$");
    }

    static int heapPercentage() {
        return (int) firstNumber(
                read("../common/node/src/main/resources/io/trivet/server/jvm.options"), "MaxRAMPercentage=(\\d+)");
    }

    private static long firstNumber(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new AssertionError("no " + pattern + " in " + text);
        }
        return Long.parseLong(matcher.group(1));
    }

    private static String read(String file) {
        try {
            return Files.readString(DEPLOY.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
