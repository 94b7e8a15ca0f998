package io.trivet.spring;

import java.util.Set;

/**
 * Imported properties have changed. The environment and the mutable {@code @ConfigurationProperties} beans have their
 * new values. Receive this event with {@code @EventListener}.
 *
 * @param names the properties that are new, changed or gone
 */
public record TrivetConfigChangedEvent(Set<String> names) {}
