package io.trivet.client.impl.call;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import java.util.HashMap;
import java.util.Map;

/** Holds the trace of the thread that creates it, if the application has the API of OpenTelemetry. */
public final class CallerTrace {
    private static final boolean HAS_API = hasApi();

    private final Map<String, String> headers = HAS_API ? Api.currentHeaders() : Map.of();

    /** Java loads this class only when it is used. */
    private static final class Api {
        static Map<String, String> currentHeaders() {
            Map<String, String> headers = new HashMap<>();
            W3CTraceContextPropagator.getInstance().inject(Context.current(), headers, Map::put);
            return headers;
        }
    }

    private static boolean hasApi() {
        try {
            Api.currentHeaders();
            return true;
        } catch (LinkageError absent) {
            return false;
        }
    }

    public void addTo(NodeRequest<?> request) {
        request.headers.putAll(headers);
    }
}
