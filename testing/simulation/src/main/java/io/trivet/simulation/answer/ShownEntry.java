package io.trivet.simulation.answer;

import java.util.Map;

/** One entry of a page, or one event of a watch, with every field that the client has received. */
public record ShownEntry(Type type, String name, Map<String, Object> fields) {
    public enum Type {
        KEY,
        DELETED,
        FOLDER
    }

    public static ShownEntry folder(String name) {
        return new ShownEntry(Type.FOLDER, name, Map.of());
    }
}
