package io.trivet.spring;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Imported properties have changed. The environment and the mutable {@code @ConfigurationProperties} beans have their
 * new values. Receive this event with {@code @EventListener}.
 *
 * @param names the properties that are new, changed or gone
 */
@NullMarked
public record TrivetConfigChangedEvent(Set<String> names) {}
