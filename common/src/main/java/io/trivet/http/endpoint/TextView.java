package io.trivet.http.endpoint;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** {@code GET /metrics} and {@code /openapi.yaml}: a text of some type. */
public final class TextView implements View {
    private final String type;
    private final Supplier<String> text;

    public TextView(String type, Supplier<String> text) {
        this.type = type;
        this.text = text;
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        return ApiResponse.of(200).body(type, text.get().getBytes(StandardCharsets.UTF_8));
    }
}
