package io.trivet.system.oracle;

import io.trivet.local.tools.LocalPorts;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/** Sends the requests of one prefix to some ports in turn, and describes each answer in a form that can be compared. */
final class OracleClient {
    private static final Pattern PLACEHOLDER = Pattern.compile("<(.+?)>");

    private final HttpClient http;
    private final List<Integer> ports;
    private final Map<String, String> sessionIds = new HashMap<>(Map.of("s0", new UUID(1, 1).toString()));
    private final Map<String, Long> indexes = new HashMap<>();
    private String lastTree = "";
    private String lastBody = "";
    private int sent;

    OracleClient(HttpClient http, List<Integer> ports) {
        this.http = http;
        this.ports = ports;
    }

    String lastBody() {
        return lastBody;
    }

    String send(OracleRequests.Call call) throws IOException, InterruptedException {
        URI uri = URI.create(LocalPorts.url(ports.get(sent++ % ports.size())) + "/v1/" + fill(call.target()));
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(call.method(), HttpRequest.BodyPublishers.ofString(fill(call.body())))
                .timeout(Duration.ofSeconds(30))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        lastBody = response.body();
        String answer =
                response.statusCode() + " " + describeBody(call, response.statusCode()) + describeIndex(call, response);
        for (Map.Entry<String, String> session : sessionIds.entrySet()) {
            answer = answer.replace(session.getValue(), session.getKey());
        }
        return answer;
    }

    private String fill(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(name -> sessionIds.getOrDefault(
                        name.group(1), indexes.getOrDefault(name.group(1), 0L).toString()));
    }

    /** The texts of errors differ. */
    private Object describeBody(OracleRequests.Call call, int status) {
        if (status != 200 && status != 409) {
            return "";
        } else if (call.target().endsWith("?raw")) {
            return lastBody;
        } else if (call.target().equals("session/create")) {
            sessionIds.put(new JsonObject(call.body()).getString("Name"), new JsonObject(lastBody).getString("ID"));
        }
        return describe(Json.decodeValue(lastBody), call);
    }

    /** Consul may also raise a prefix's index without a change. */
    private String describeIndex(OracleRequests.Call call, HttpResponse<String> response) {
        OptionalLong index = response.headers().firstValueAsLong("X-Consul-Index");
        if (!call.target().endsWith("<tree>") || lastTree.equals(lastBody)) {
            return call.method().equals("GET") && index.isPresent() ? " with index" : "";
        }
        lastTree = lastBody;
        return " with index " + direction("tree", index.orElse(0));
    }

    private Object describe(Object json, OracleRequests.Call call) {
        if (json instanceof JsonArray array) {
            return array.stream().map(element -> describe(element, call)).toList();
        }
        if (!(json instanceof JsonObject object)) {
            return json;
        }
        Map<String, Object> fields = new TreeMap<>();
        object.forEach(field -> fields.put(field.getKey(), describe(field.getValue(), call)));
        // Error texts, node names and raw indexes differ between the servers, and Trivet sends no metadata of Raft.
        fields.keySet().removeAll(List.of("What", "Node", "CreateIndex", "ModifyIndex"));
        fields.keySet().removeAll(List.of("Index", "KnownLeader", "LastContact", "ConsistencyLevel"));
        String key = object.getString("Key");
        // A key that a transaction creates and deletes gets no index in Trivet.
        if (key != null && !call.body().matches(".*\"delete(-cas)?\", \"Key\": \"" + Pattern.quote(key) + "\".*")) {
            fields.put("ModifyIndex", direction(key, object.getLong("ModifyIndex")));
            fields.put("CreateIndex", direction("created " + key, object.getLong("CreateIndex")));
            fields.put("IsNew", object.getLong("CreateIndex").equals(object.getLong("ModifyIndex")));
        }
        return fields;
    }

    private String direction(String name, long index) {
        long before = Objects.requireNonNullElse(indexes.put(name, index), 0L);
        return index == before ? "same" : index > before ? "higher" : "lower";
    }
}
