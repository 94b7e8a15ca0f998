package io.trivet.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;

class PrefixPropertySourceTest {
    private final List<String> errors = new ArrayList<>();
    private PrefixPropertySource source = new PrefixPropertySource("config/");

    private void store(Map<String, String> keys) {
        List<KeyValue> entries = new ArrayList<>();
        new TreeMap<>(keys)
                .forEach((key, text) -> entries.add((KeyValue) Proxy.newProxyInstance(
                        KeyValue.class.getClassLoader(),
                        new Class<?>[] {KeyValue.class},
                        (proxy, method, arguments) -> method.getName().equals("key") ? "config/" + key : text)));
        source = source.next(entries, errors::add);
    }

    private List<String> bind(String name) {
        return new Binder(ConfigurationPropertySources.from(source))
                .bind(name, Bindable.listOf(String.class))
                .get();
    }

    @Test
    void laterDocumentsAndSingleKeysReplaceWholeValues() {
        store(Map.of(
                "a.yaml", "{admins: [ann, bob], rate-limit: 1, base: &base {city: Köln}, copy: {<<: *base}}",
                "b.yml", "{admins: [eve], size: 1}\n---\nsize: 2",
                "c.properties", "greeting=Grüß Gott\ntags=old",
                "rateLimit", "2",
                "tags[0]", "new"));
        assertEquals(List.of(), errors);
        assertEquals(List.of("eve"), bind("admins"));
        assertEquals(List.of("2"), bind("rate-limit"));
        assertEquals(List.of("2"), bind("size"));
        assertEquals(List.of("new"), bind("tags"));
        assertEquals("Köln", source.getProperty("copy.city"));
        assertEquals("Grüß Gott", source.getProperty("greeting"));
    }

    @Test
    void aKeyThatOnlyEndsLikeADocumentStaysOneProperty() {
        store(Map.of("media-types/x.yaml", "application/yaml"));
        assertEquals(Map.of("media-types.x.yaml", "application/yaml"), source.getSource());
    }

    @Test
    void aBadDocumentIsReportedOnceAndKeepsItsLastProperties() {
        StringBuilder doubling = new StringBuilder("a0: &a0 [x]\n");
        for (int level = 1; level < 25; level++) {
            doubling.append("a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(level, level - 1));
        }
        store(Map.of("a.yaml", "limit: 1"));
        for (String bad : List.of(
                "limit: [2",
                "limit: 2\nlimit: 3",
                "limit: !!java.net.URL ['http://localhost']",
                "limit: &loop [*loop]",
                "? &loop [*loop]\n: 2",
                "limit: " + "[".repeat(10_000),
                "limit: 2\nspring.config.activate.on-profile: test",
                "? " + "x".repeat(100_000) + "\n: [" + "1,".repeat(100) + "]",
                doubling.toString())) {
            store(Map.of("a.yaml", bad));
            store(Map.of("a.yaml", bad, "other", "2"));
            assertEquals(Set.of("a.yaml", "limit", "other"), source.getSource().keySet());
            assertEquals("1", source.getProperty("limit"));
            assertEquals(1, errors.size(), bad);
            assertTrue(errors.remove(0).contains("'config/a.yaml'"));
        }
        store(Map.of());
        assertNull(source.getProperty("limit"));
    }
}
