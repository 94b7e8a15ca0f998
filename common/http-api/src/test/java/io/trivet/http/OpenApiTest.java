package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trivet.auth.Privilege;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Checks that the OpenAPI document matches the routes. */
class OpenApiTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private static final JsonNode DOCUMENT = document();
    private static final String OTHER_ETAG = "If-Match: \"other\"";

    @AfterAll
    static void close() {
        SERVER.close();
    }

    private static JsonNode document() {
        try {
            RawHttpResponse answer = SERVER.get("/openapi.yaml").is(200).has("content-type", "application/yaml");
            return new YAMLMapper().readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void eachOperation(Consumer<Operation> check) {
        DOCUMENT.get("paths")
                .properties()
                .forEach(path -> path.getValue().properties().stream()
                        .filter(field -> !field.getKey().equals("parameters"))
                        .forEach(field -> check.accept(
                                new Operation(field.getKey(), path.getKey(), path.getValue(), field.getValue()))));
    }

    private record Operation(String method, String path, JsonNode item, JsonNode node) {
        String name() {
            return method.toUpperCase(Locale.ROOT) + " " + path;
        }

        Stream<JsonNode> parameters(String in) {
            return Stream.of(item, node)
                    .flatMap(holder ->
                            StreamSupport.stream(holder.path("parameters").spliterator(), false))
                    .map(OpenApiTest::resolved)
                    .filter(parameter -> parameter.get("in").asText().equals(in));
        }
    }

    private static JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? DOCUMENT.at(node.get("$ref").asText().substring(1)) : node;
    }

    @Test
    void everyRouteIsDescribedAndNothingElse() {
        Set<String> described = new TreeSet<>();
        eachOperation(operation -> described.add(operation.name()));
        Set<String> served = SERVER.api().routes().all().stream()
                .map(route -> route.method() + " " + route.path())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(served, described);
        assertEquals("3.1.0", DOCUMENT.get("openapi").asText());
    }

    @Test
    void parametersMatchTheRoutes() {
        eachOperation(operation -> {
            Route route = route(operation);
            Set<String> described = operation
                    .parameters("query")
                    .map(parameter -> parameter.get("name").asText())
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(new TreeSet<>(route.parameters()), described, operation.name());
            boolean variable = operation.path().contains("{");
            assertEquals(variable ? 1 : 0, operation.parameters("path").count(), operation.name());
            assertEquals(route.maxBodyBytes() > 0, operation.node().has("requestBody"), operation.name());
            boolean open = operation.node().path("security").size() == 1;
            assertEquals(route.privilege() == Privilege.NONE, open, operation.name());
        });
    }

    @Test
    void everyRouteHonoursOrRefusesEachCondition() {
        SERVER.put("/v1/kv/c", "1").is(201);
        eachOperation(operation -> {
            Route route = route(operation);
            boolean described = operation
                    .parameters("header")
                    .anyMatch(header -> header.get("name").asText().equals("If-Match"));
            assertEquals(described, route.conditional(), operation.name());
            send(route, "If-Unmodified-Since: Sat, 01 Jan 2000 00:00:00 GMT").problem(400, "unsupported-condition");
            boolean reads = operation.method().equals("get");
            for (String failing : reads ? List.of(OTHER_ETAG) : List.of(OTHER_ETAG, "If-None-Match: *")) {
                send(route, failing)
                        .problem(described ? 412 : 400, described ? "precondition-failed" : "unsupported-condition");
            }
        });
        SERVER.get("/openapi.yaml", "If-None-Match: \"a\"", "If-Modified-Since: Sat, 01 Jan 2000 00:00:00 GMT")
                .is(200);
    }

    /** The request is valid for each route that takes conditions, and names the key "c". */
    private static RawHttpResponse send(Route route, String header) {
        String path = route.path().toString().replaceFirst("[{].*}", "c");
        String query = route.parameters().contains("key") ? "?key=c" : "";
        query += route.parameters().contains("increment") && !path.endsWith("/increment") ? "?increment=1" : "";
        String body = route.maxBodyBytes() > 0 ? "{\"key\": \"c\", \"value\": 1}" : "";
        return SERVER.call(route.method().name(), path + query, body, header);
    }

    private static Route route(Operation operation) {
        return SERVER.api().routes().all().stream()
                .filter(route -> (route.method() + " " + route.path()).equals(operation.name()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void writesTellTheThreeOutcomesApart() {
        eachOperation(operation -> {
            Route route = route(operation);
            boolean write = (route.privilege() == Privilege.ADMIN
                            || route.privilege() == Privilege.KEY_ADMIN
                            || route.kind() == Route.Kind.DATA)
                    && !operation.method().equals("get")
                    && !operation.path().equals("/v1/batch");
            JsonNode responses = operation.node().get("responses");
            assertEquals(write, responses.has("504"), operation.name());
            assertTrue(route.kind() != Route.Kind.DATA && !write || responses.has("503"), operation.name());
            assertTrue(route.maxBodyBytes() == 0 || responses.has("413"), operation.name());
        });
    }

    @Test
    void everyReferenceResolves() {
        List<String> references = new ArrayList<>();
        collect(DOCUMENT, references);
        assertFalse(references.isEmpty());
        references.forEach(
                each -> assertFalse(DOCUMENT.at(each.substring(1)).isMissingNode(), () -> "leads nowhere: " + each));
        DOCUMENT.get("components")
                .properties()
                .forEach(kind -> kind.getValue().properties().stream()
                        .filter(component -> !kind.getKey().equals("securitySchemes"))
                        .forEach(component -> assertTrue(
                                references.contains("#/components/" + kind.getKey() + "/" + component.getKey()),
                                () -> "used nowhere: " + component.getKey())));
    }

    private static void collect(JsonNode node, List<String> references) {
        if (node.has("$ref")) {
            references.add(node.get("$ref").asText());
        }
        node.forEach(child -> collect(child, references));
    }

    /** A generated client can neither send nor return a body without a schema. */
    @Test
    void everyBodyHasASchema() {
        DOCUMENT.findValues("content")
                .forEach(content -> content.forEach(body -> assertTrue(body.has("schema"), content::toString)));
    }

    /** Some generated clients send every default. A touch refuses an amount, and a snapshot refuses a limit. */
    @Test
    void parametersThatSomeRequestsRefuseHaveNoDefault() {
        eachOperation(operation -> operation.parameters("query").forEach(parameter -> {
            String name = operation.path() + "?" + parameter.get("name").asText();
            if (name.matches("/v1/kv.*[?](increment|by|limit)")) {
                assertFalse(parameter.get("schema").has("default"), name);
            }
        }));
    }

    @Test
    void everyProblemIsListed() {
        Set<String> described = new TreeSet<>();
        DOCUMENT.at("/components/schemas/ProblemType/enum").forEach(type -> described.add(type.asText()));
        assertEquals(
                Stream.of(ProblemType.values()).map(ProblemType::urn).collect(Collectors.toCollection(TreeSet::new)),
                described);
    }

    @Test
    void operationIdsAreUnique() {
        Set<String> names = new TreeSet<>();
        eachOperation(operation ->
                assertTrue(names.add(operation.node().get("operationId").asText()), operation.name()));
    }

    /** Real responses contain all required fields and no undocumented ones. */
    @Test
    void answersAreAsDescribed() {
        SERVER.put("/v1/kv/a?ttl=1h", "1").is(201);
        SERVER.post("/v1/locks/a?lease=1h").is(200);
        SERVER.put("/kv/b", "{\"value\":1}").is(201);
        for (String path : List.of(
                "/v1/cluster",
                "/v1/whoami",
                "/v1/sites",
                "/v1/workers",
                "/v1/partitions?limit=3",
                "/v1/routing",
                "/v1/mapping?key=a",
                "/mapping?key=a",
                "/nodes",
                "/status",
                "/health",
                "/health/live",
                "/health/ready",
                "/v1/kv?values=true",
                "/v1/count",
                "/v1/locks",
                "/kv?key=a",
                "/keys")) {
            RawHttpResponse answer = SERVER.get(path).is(200);
            String route = path.replaceFirst("[?].*", "").replace("/", "~1");
            JsonNode response = resolved(DOCUMENT.at("/paths/" + route + "/get/responses/200"));
            JsonNode schema = response.at("/content/application~1json/schema");
            assertFalse(schema.isMissingNode(), path);
            check(schema, read(answer), path);
        }
    }

    @Test
    void transactionsAreAsDescribed() {
        SERVER.put("/v1/kv/read?ttl=1h", "1").is(201);
        String body = """
                {"conditions": [{"key": "counted", "version": 0}],
                 "operations": [{"op": "get", "key": "read"}, {"op": "increment", "key": "counted"}]}
                """;
        JsonNode responses = DOCUMENT.at("/paths/~1v1~1txn/post/responses");
        RawHttpResponse committed = SERVER.call("POST", "/v1/txn", body).is(200);
        check(responses.get("200").findValue("schema"), read(committed), "200");
        RawHttpResponse declined = SERVER.call("POST", "/v1/txn", body).is(412);
        check(responses.get("412").findValue("schema"), read(declined), "412");
    }

    @Test
    void healthExamplesMatchTheirStatus() {
        for (String path : List.of("/health", "/health/live", "/health/ready")) {
            JsonNode responses = DOCUMENT.at("/paths/" + path.replace("/", "~1") + "/get/responses");
            assertEquals("UP", status(responses.get("200")), path);
            assertEquals("DOWN", status(responses.get("503")), path);
        }
    }

    private static String status(JsonNode response) {
        return resolved(response)
                .at("/content/application~1json/example/status")
                .asText();
    }

    private static JsonNode read(RawHttpResponse answer) {
        try {
            return new YAMLMapper().readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(JsonNode unresolved, JsonNode value, String where) {
        JsonNode schema = resolved(unresolved);
        schema.path("required").forEach(name -> assertTrue(value.has(name.asText()), () -> where + ": no " + name));
        if (schema.has("properties")) {
            value.properties().forEach(field -> {
                JsonNode described = schema.get("properties").path(field.getKey());
                assertFalse(described.isMissingNode(), () -> where + ": not described: " + field.getKey());
                check(described, field.getValue(), where + "/" + field.getKey());
            });
        }
        if (schema.has("items")) {
            assertTrue(value.isArray(), where);
            value.forEach(element -> check(schema.get("items"), element, where + "[]"));
        }
    }
}
