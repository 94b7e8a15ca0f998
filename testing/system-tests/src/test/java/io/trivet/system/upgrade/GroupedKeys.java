package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.system.sites.SiteUnderTest;
import java.util.Map;
import java.util.TreeMap;

/** Keys in an {@code @} folder. They share a partition in a cluster with groups, and are spread in any other. */
public final class GroupedKeys {
    private static final int COUNT = 30;

    private final String folder;
    private final Map<String, String> values = new TreeMap<>();

    /** Writes the keys. */
    public GroupedKeys(SiteUnderTest site, String prefix) {
        folder = prefix + "@42/";
        for (int i = 0; i < COUNT; i++) {
            values.put(folder + i, site.name() + i);
        }
        values.forEach((key, value) -> site.client().put(key, value).await());
    }

    /** Lists the keys, and reads each one. */
    public void assertPresent(SiteUnderTest site) {
        assertEquals(values, site.values(folder));
        values.forEach((key, value) ->
                assertEquals(value, site.client().get(key).await().orElseThrow().text(), key));
    }

    public static boolean hasGroups(SiteUnderTest site) {
        return site.client().admin().cluster().await().getBoolean("groups", false);
    }
}
