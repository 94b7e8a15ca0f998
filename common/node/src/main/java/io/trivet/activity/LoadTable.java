package io.trivet.activity;

import io.vertx.core.json.JsonArray;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The load of the heaviest names. A full table forgets its lighter half, so a figure can be too low.
 * A name with 4 % of any part of the load always stays, because fewer than half of the names can have that much.
 */
record LoadTable(Map<String, RequestLoad> loads) {
    static final int CAPACITY = 256;

    /** No key is longer, but the prefix of a list may be. */
    private static final int MAX_NAME_CHARS = 1_024;

    private static final int SHOWN_NAMES = 30;

    void add(String name, RequestLoad load) {
        if (name.length() <= MAX_NAME_CHARS) {
            loads.merge(name, load, RequestLoad::plus);
        }
        if (loads.size() > CAPACITY) {
            forgetLighterHalf();
        }
    }

    private void forgetLighterHalf() {
        RequestLoad total = loads.values().stream().reduce(RequestLoad.NONE, RequestLoad::plus);
        double[] shares = loads.values().stream()
                .mapToDouble(load -> load.shareOf(total))
                .sorted()
                .toArray();
        loads.values().removeIf(load -> load.shareOf(total) <= shares[shares.length / 2]);
    }

    JsonArray toJson(Predicate<String> isVisible, RequestLoad total) {
        return new JsonArray(loads.keySet().stream()
                .filter(isVisible)
                .sorted(Comparator.comparingDouble(name -> -loads.get(name).shareOf(total)))
                .limit(SHOWN_NAMES)
                .sorted(Comparator.comparingLong(name -> -loads.get(name).micros()))
                .map(name -> loads.get(name).toJson().put("name", name))
                .toList());
    }
}
