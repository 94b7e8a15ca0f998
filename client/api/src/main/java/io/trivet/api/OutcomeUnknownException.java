package io.trivet.api;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The write may have been applied, or may still be. Read the key, or repeat the call with its idempotency key. */
public final class OutcomeUnknownException extends TrivetException {
    private static final long serialVersionUID = 1;
    private final @Nullable UUID idempotencyKey;

    /** Creates a failure. The idempotency key may be null. */
    public OutcomeUnknownException(
            String type, String message, Map<String, Object> problem, @Nullable UUID idempotencyKey) {
        super(type, message, problem);
        this.idempotencyKey = idempotencyKey;
    }

    /** Returns the argument for {@link WriteOptions#setIdempotencyKey}. Admin commands have none. */
    public Optional<UUID> idempotencyKey() {
        return Optional.ofNullable(idempotencyKey);
    }

    @Override
    public OutcomeUnknownException withMessage(String message) {
        return new OutcomeUnknownException(type(), message, problem(), idempotencyKey);
    }
}
