package io.trivet.spring;

import io.trivet.api.KeyValue;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.MapPropertySource;

/**
 * The keys under a prefix at one moment. With the prefix {@code config/}, the key {@code config/a/b} is {@code a.b}. A
 * key that ends like a YAML file or a properties file also adds the properties in its value.
 */
final class PrefixPropertySource extends MapPropertySource {
    private final String prefix;
    private final Map<String, List<? extends Map<?, ?>>> documents = new TreeMap<>();

    PrefixPropertySource(String prefix) {
        super(ConfigImport.SCHEME + prefix, new TreeMap<>());
        this.prefix = prefix;
    }

    /** Returns the source for these keys. A malformed document is reported once, and keeps its last properties. */
    PrefixPropertySource next(Iterable<KeyValue> entries, Consumer<String> malformed) {
        PrefixPropertySource next = new PrefixPropertySource(prefix);
        Map<String, String> texts = new HashMap<>();
        for (KeyValue entry : entries) {
            String key = entry.key();
            texts.put(nameOf(key), entry.text());
            next.documents.put(key, documents.getOrDefault(key, List.of()));
            try {
                if (!entry.text().equals(getProperty(nameOf(key)))) {
                    next.documents.put(key, parse(key, entry.text()));
                }
            } catch (IOException | RuntimeException | NoClassDefFoundError failure) {
                malformed.accept("Cannot read the document in the key '" + key + "'. Correct the key. " + failure);
            }
        }
        Deque<Map<?, ?>> byPriority = new ArrayDeque<>();
        next.documents.values().forEach(parts -> parts.forEach(byPriority::push));
        byPriority.push(texts);
        next.addAll(byPriority);
        return next;
    }

    private static List<? extends Map<?, ?>> parse(String key, String text) throws IOException {
        if (key.endsWith(".properties")) {
            Properties properties = new Properties();
            properties.load(new StringReader(text));
            return List.of(properties);
        }
        return key.endsWith(".yaml") || key.endsWith(".yml") ? YamlDocuments.parse(text) : List.of();
    }

    /** As between property sources, a name hides its other spellings, and a list hides a whole list. */
    private void addAll(Iterable<Map<?, ?>> byPriority) {
        Set<ConfigurationPropertyName> hidden = new HashSet<>();
        for (Map<?, ?> properties : byPriority) {
            properties.forEach((name, value) -> {
                if (!hidden.contains(withoutIndex(name))) {
                    source.put(name.toString(), Objects.toString(value, ""));
                }
            });
            properties.keySet().forEach(name -> hidden.add(withoutIndex(name)));
        }
    }

    private static ConfigurationPropertyName withoutIndex(Object name) {
        return ConfigurationPropertyName.adapt(name.toString().replaceFirst("\\[\\d+].*", ""), '.');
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
