package io.trivet.api;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param entries the keys in byte order
 * @param next the argument of {@link ListOptions#setAfter} for the next page; empty on the last page
 */
public record KeyPage(List<KeyValue> entries, Optional<String> next) {}
