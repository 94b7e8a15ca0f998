package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.trivet.api.TrivetException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallerTraceTest extends ScriptedClientFixture {
    private static final SpanContext SPAN = SpanContext.create(
            "a".repeat(32),
            "b".repeat(16),
            TraceFlags.getSampled(),
            TraceState.builder().put("shop", "1").build());

    @Test
    void callsAndTheirRetriesCarryTheTraceOfTheCallingThread() {
        ScriptedNode node = node(ScriptedNode.DISCONNECT, ScriptedNode.problem(403, "key-not-allowed"));
        TrivetClient client = clientOf(node);
        Runnable calls = () -> {
            assertThrows(TrivetException.class, client.put("a", "1")::await);
            assertThrows(TrivetException.class, client.lock("l").tryAcquire()::await);
            Batch batch = client.batch();
            batch.get("a");
            batch.execute().await();
        };

        Context.root().with(Span.wrap(SPAN)).wrap(calls).run();

        assertEquals(4, node.calls.size());
        assertEquals(List.of("00-" + SPAN.getTraceId() + "-" + SPAN.getSpanId() + "-01"), node.distinct("traceparent"));
        assertEquals(List.of("shop=1"), node.distinct("tracestate"));

        assertThrows(TrivetException.class, client.get("a")::await);
        assertNull(node.calls.get(4).getHeader("traceparent"));
    }
}
