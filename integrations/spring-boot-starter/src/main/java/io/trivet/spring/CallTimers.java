package io.trivet.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.trivet.blocking.CallObserver;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records each call in the timer {@code trivet.calls}. A meter binder keeps the client from depending on a registry.
 */
final class CallTimers implements MeterBinder, CallObserver {
    private final List<MeterRegistry> registries = new CopyOnWriteArrayList<>();

    @Override
    public void bindTo(MeterRegistry registry) {
        registries.add(registry);
    }

    @Override
    public void onCall(String operation, Outcome outcome, Duration time) {
        registries.forEach(registry -> Timer.builder("trivet.calls")
                .description("Calls of the Trivet client, with their retries")
                .tag("operation", operation)
                .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                .register(registry)
                .record(time));
    }
}
