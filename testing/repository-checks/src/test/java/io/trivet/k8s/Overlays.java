package io.trivet.k8s;

import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Renders all overlays of deploy/k8s. */
final class Overlays {
    /** The production overlay with its optional components. */
    private static final String COMPLETE = """
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            namespace: trivet
            resources: [../../../../deploy/k8s/overlays/production]
            components:
              - ../../../../deploy/k8s/components/service-monitor
              - ../../../../deploy/monitoring
              - ../../../../deploy/k8s/components/https
              - ../../../../deploy/k8s/components/users
              - ../../../../deploy/k8s/components/cert-manager
            """;

    private Overlays() {}

    static Map<String, String> rendered() {
        Map<String, String> rendered = new TreeMap<>();
        Path k8s = TestRun.ROOT.resolve("deploy/k8s/overlays");
        for (String overlay : new String[] {"minikube", "production", "production-outside"}) {
            rendered.put(overlay, Kustomize.render(k8s.resolve(overlay)));
        }
        rendered.put("complete", Kustomize.render(complete()));
        return rendered;
    }

    private static Path complete() {
        try {
            Path directory = Files.createDirectories(Path.of("target", "complete"));
            Files.writeString(directory.resolve("kustomization.yaml"), COMPLETE);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
