package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Numbers the values of a key, and parses those that are decimal numbers. */
final class ValueIndex {
    static final int NONE = -1;
    /** Stands for all non-numeric values that no client saw. They are interchangeable. */
    static final int UNSEEN = -2;
    /** Stands for all numbers that no client saw, not even after increments. */
    static final int UNSEEN_NUMBER = -3;

    private final Map<Bytes, Integer> numbers = new HashMap<>();
    private final List<Bytes> values = new ArrayList<>();
    private final List<OptionalLong> decimals = new ArrayList<>();

    int number(Bytes value) {
        Integer known = numbers.get(value);
        if (known != null) {
            return known;
        }
        numbers.put(value, values.size());
        values.add(value);
        decimals.add(parse(value));
        return values.size() - 1;
    }

    int ofDecimal(long decimal) {
        return number(Bytes.utf8(Long.toString(decimal)));
    }

    OptionalLong decimal(int number) {
        return number < 0 ? OptionalLong.empty() : decimals.get(number);
    }

    String text(int number) {
        return number < 0 ? "an unseen value" : values.get(number).text();
    }

    static OptionalLong parse(Bytes value) {
        boolean maybe = !value.isEmpty();
        for (int i = 0; i < value.length() && maybe; i++) {
            byte b = value.array()[i];
            maybe = b >= '0' && b <= '9' || i == 0 && value.length() > 1 && (b == '-' || b == '+');
        }
        try {
            return maybe ? OptionalLong.of(Long.parseLong(value.text())) : OptionalLong.empty();
        } catch (NumberFormatException tooLarge) {
            return OptionalLong.empty();
        }
    }
}
