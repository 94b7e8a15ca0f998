package io.trivet.spring;

import io.trivet.api.KeyValue;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.env.MapPropertySource;

/**
 * The keys under a prefix at one moment. With the prefix {@code config/}, the key {@code config/a/b} is {@code a.b}.
 */
final class PrefixPropertySource extends MapPropertySource {
    private final String prefix;

    PrefixPropertySource(String prefix, Iterable<KeyValue> entries) {
        super(ConfigImport.SCHEME + prefix, new TreeMap<>());
        this.prefix = prefix;
        entries.forEach(entry -> source.put(nameOf(entry.key()), entry.text()));
    }

    String prefix() {
        return prefix;
    }

    String nameOf(String key) {
        return key.substring(prefix.length()).replace('/', '.');
    }

    /** Returns the names of the properties that are new, changed or gone. */
    Set<String> differenceFrom(PrefixPropertySource other) {
        return Stream.concat(source.keySet().stream(), other.source.keySet().stream())
                .filter(name -> !Objects.equals(getProperty(name), other.getProperty(name)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
