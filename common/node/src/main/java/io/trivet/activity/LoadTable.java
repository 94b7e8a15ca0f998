package io.trivet.activity;

import java.util.Comparator;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.function.ToLongFunction;
/**
 * The load of the heaviest names. A full table forgets its lighter half, so a figure can be too low but never too high.
 * A name with 3 % of the requests, bytes or time always stays, because fewer than half of the names can have that much.
 */
record LoadTable(Map<String, RequestLoad> loads) {
    static final int CAPACITY = 256;

    /** No key is longer, but the prefix of a list may be. */
    private static final int MAX_NAME_CHARS = 1_024;

    private static final int SHOWN_PER_MEASURE = 10;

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
        double[] shares = loads.values().stream().mapToDouble(load -> load.shareOf(total)).sorted().toArray();
        loads.values().removeIf(load -> load.shareOf(total) <= shares[shares.length / 2]);
    }

    /** Returns the heaviest visible names by each of the three measures. */
    JsonArray toJson(Predicate<String> isVisible) {
        List<String> names = loads.keySet().stream().filter(isVisible).sorted().toList();
        return new JsonArray(Stream.of(descending(RequestLoad::requests), descending(RequestLoad::bytes), descending(RequestLoad::micros))
                .flatMap(order -> names.stream().sorted(order).limit(SHOWN_PER_MEASURE))
                .distinct()
                .sorted(descending(RequestLoad::micros))
                .map(name -> JsonObject.of("name", name).mergeIn(loads.get(name).toJson()))
                .toList());
    }

    private Comparator<String> descending(ToLongFunction<RequestLoad> measure) {
        return Comparator.comparingLong(name -> -measure.applyAsLong(loads.get(name)));
    }
}
