package io.trivet.blocking;

import io.trivet.api.TrivetException;
import io.trivet.client.Registration;
import java.util.Optional;

/** An owned key that the client creates again after each loss, until you close it. */
public final class BlockingRegistration implements AutoCloseable {
    private final BlockingRuntime runtime;
    private final String key;
    private final Registration registration;

    BlockingRegistration(BlockingRuntime runtime, String key, Registration registration) {
        this.runtime = runtime;
        this.key = key;
        this.registration = registration;
    }

    /** Returns why you do not own the key at present. The result is empty while you are registered. */
    public Optional<String> problem() {
        return registration.problem();
    }

    /** Deletes your key, even in an interrupted thread. A failure is only logged, because the key then expires. */
    @Override
    public void close() {
        try {
            runtime.track("release", key, registration.release(), () -> {}).join();
        } catch (TrivetException failure) {
            BlockingRuntime.warn("'" + key + "' may stay registered until its lease expires.", failure);
        }
    }
}
