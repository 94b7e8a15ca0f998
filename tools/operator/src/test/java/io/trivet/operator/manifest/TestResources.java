package io.trivet.operator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Builds resources as Kubernetes would hand them to the operator: with the defaults of the definition. */
public final class TestResources {
    static final YAMLMapper YAML = new YAMLMapper();
    static final Path K8S = TestRun.ROOT.resolve("deploy/k8s");
    static final JsonNode SCHEMA = readSchema();

    private TestResources() {}

    public static DesiredCluster demo(String spec) {
        try {
            return demo(YAML.readTree(spec));
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }

    static DesiredCluster demo(JsonNode spec) {
        addDefaults(spec, SCHEMA);
        return new DesiredCluster("demo", "shop", spec);
    }

    private static void addDefaults(JsonNode value, JsonNode schema) {
        if (value instanceof ObjectNode object) {
            schema.path("properties").forEachEntry((name, field) -> {
                if (!object.has(name) && field.has("default")) {
                    object.set(name, field.get("default").deepCopy());
                }
                addDefaults(object.path(name), field);
            });
        }
    }

    private static JsonNode readSchema() {
        try {
            return YAML
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(K8S.resolve("operator.yaml").toFile())
                    .readAll()
                    .stream()
                    .filter(object -> object.path("kind").asText().equals("CustomResourceDefinition"))
                    .findFirst()
                    .orElseThrow()
                    .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
