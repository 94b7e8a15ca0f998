package io.trivet.blocking;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/** Names a generic type, as in {@code new JsonType<List<Order>>() {}}. */
public class JsonType<T> {
    final Type type;

    /** Takes the type from the declaration of the subclass. */
    protected JsonType() {
        type = ((ParameterizedType) getClass().getGenericSuperclass()).getActualTypeArguments()[0];
    }

    /** Names a plain class. */
    public JsonType(Class<T> type) {
        this.type = type;
    }
}
