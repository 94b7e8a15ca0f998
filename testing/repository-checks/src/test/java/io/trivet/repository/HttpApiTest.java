package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.ApiBaseline.REQUIRES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * Guards the OpenAPI document. A field that is required is a promise in a response, and a demand in a request. So a
 * named schema has separate facts for each direction in which it is used.
 */
final class HttpApiTest {
    private static final Path DOCUMENT = ROOT.resolve("common/http-api/src/main/resources/io/trivet/http/openapi.yaml");

    private final Set<String> facts = new HashSet<>();
    private JsonNode root;

    private enum Direction {
        INPUT,
        OUTPUT
    }

    @Test
    void theApiStaysCompatible() throws IOException {
        root = new YAMLMapper().readTree(DOCUMENT.toFile());
        forEachField(
                root.get("paths"),
                (path, item) -> forEachField(item, (method, operation) -> {
                    if (operation.has("responses")) {
                        String name = method.toUpperCase(Locale.ROOT) + " " + path;
                        item.path("parameters").forEach(parameter -> addParameter(name, resolve(parameter)));
                        addOperation(name, operation);
                    }
                }));
        ApiBaseline.verify("http-api.txt", facts);
    }

    private void addOperation(String name, JsonNode operation) {
        facts.add(name);
        facts.add(name + " is " + operation.get("operationId").asText());
        operation.path("parameters").forEach(parameter -> addParameter(name, resolve(parameter)));
        JsonNode body = resolve(operation.path("requestBody"));
        addContent(name + " body", body, Direction.INPUT);
        if (body.path("required").asBoolean()) {
            facts.add(name + REQUIRES + "a body");
        }
        forEachField(operation.get("responses"), (status, response) -> {
            String owner = name + " " + status;
            facts.add(owner);
            // Most operations share their errors, so those stand only once in the list.
            String shared = response.has("$ref") && !status.startsWith("2") ? "response " + nameOf(response) : owner;
            addContent(shared, resolve(response), Direction.OUTPUT);
            forEachField(
                    resolve(response).path("headers"),
                    (header, content) -> addSchema(
                            shared + " header " + header, resolve(content).path("schema"), Direction.OUTPUT));
        });
    }

    private void addParameter(String operation, JsonNode parameter) {
        String name = parameter.get("in").asText() + " " + parameter.get("name").asText();
        addSchema(operation + " " + name, parameter.path("schema"), Direction.INPUT);
        if (parameter.path("required").asBoolean()) {
            facts.add(operation + REQUIRES + name);
        }
    }

    private void addContent(String owner, JsonNode holder, Direction direction) {
        forEachField(
                holder.path("content"),
                (type, content) -> addSchema(owner + " " + type, content.path("schema"), direction));
    }

    private void addSchema(String owner, JsonNode schema, Direction direction) {
        String typed = owner + typeOf(schema);
        if (!facts.add(typed)) {
            return;
        }
        if (schema.has("$ref")) {
            addSchema(direction.name().toLowerCase(Locale.ROOT) + " " + nameOf(schema), resolve(schema), direction);
        }
        schema.path("enum").forEach(value -> facts.add(owner + " may be " + value.asText()));
        for (String keyword : List.of("const", "default")) {
            if (schema.has(keyword)) {
                facts.add(owner + " has the " + keyword + " " + schema.get(keyword));
            }
        }
        schema.path("required")
                .forEach(field -> facts.add(
                        direction == Direction.INPUT
                                ? typed + REQUIRES + field.asText()
                                : owner + " always has " + field.asText()));
        forEachField(schema.path("properties"), (field, content) -> addSchema(owner + "." + field, content, direction));
        for (String keyword : List.of("items", "additionalProperties")) {
            if (schema.path(keyword).isObject()) {
                addSchema(owner + "[]", schema.get(keyword), direction);
            }
        }
        for (String keyword : List.of("oneOf", "anyOf", "allOf")) {
            for (int i = 0; i < schema.path(keyword).size(); i++) {
                addSchema(owner + "|" + i, schema.get(keyword).get(i), direction);
            }
        }
    }

    private static String typeOf(JsonNode schema) {
        String type = schema.has("$ref")
                ? nameOf(schema)
                : schema.path("type").toString().replace("\"", "");
        return type.isEmpty() ? "" : (": " + type + " " + schema.path("format").asText()).stripTrailing();
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? root.at(node.get("$ref").asText().substring(1)) : node;
    }

    private static String nameOf(JsonNode reference) {
        return reference.get("$ref").asText().replaceFirst(".*/", "");
    }

    private static void forEachField(JsonNode node, BiConsumer<String, JsonNode> action) {
        node.properties().forEach(field -> action.accept(field.getKey(), field.getValue()));
    }
}
