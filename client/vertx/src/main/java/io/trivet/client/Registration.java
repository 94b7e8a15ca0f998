package io.trivet.client;

import io.vertx.core.Future;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An owned key that the client creates again after each loss, until you release it or close the client. */
public interface Registration {
    /** Returns why you do not own the key at present. The result is empty while you are registered. */
    Optional<String> problem();

    /** Ends the registration, and deletes your key. If that fails, the key expires with its lease. */
    Future<@Nullable Void> release();
}
