package io.trivet.settings;

import java.util.Optional;

/**
 * Something that can be set: by its name in JSON, by {@code TRIVET_} and its name in the environment.
 *
 * @param defaultText what holds when it is not set, written as one would set it; empty if there is nothing of the kind
 * @param defaultValue the value then; empty if it has to be set
 * @param secret is never logged
 * @param description one line for those who run the thing
 */
public record Setting<T>(
        String name,
        SettingType<T> type,
        Optional<String> defaultText,
        Optional<T> defaultValue,
        boolean secret,
        String description) {

    /** One that has a default. */
    public static <T> Setting<T> of(String name, SettingType<T> type, String defaultText, String description) {
        return new Setting<>(
                name, type, Optional.of(defaultText), Optional.of(type.parse(defaultText)), false, description);
    }

    /** One without which nothing can start. */
    public static <T> Setting<T> required(String name, SettingType<T> type, String description) {
        return new Setting<>(name, type, Optional.empty(), Optional.empty(), false, description);
    }

    /** One that may be left out, and then there is none. */
    public static <T> Setting<Optional<T>> optional(String name, SettingType<T> type, String description) {
        SettingType<Optional<T>> maybe = new SettingType<>(type.allowedValues(), text -> Optional.of(type.parse(text)));
        return new Setting<>(name, maybe, Optional.empty(), Optional.of(Optional.empty()), false, description);
    }

    public Setting<T> asSecret() {
        return new Setting<>(name, type, defaultText, defaultValue, true, description);
    }

    public boolean isRequired() {
        return defaultValue.isEmpty();
    }

    /** Its name in the environment. */
    public String environmentVariable() {
        return Configuration.PREFIX + name;
    }
}
