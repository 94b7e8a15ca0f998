package io.trivet.settings;

import java.util.Optional;

/**
 * The definition of one setting. Users set it by its name in JSON, or with the prefix {@code TRIVET_} in the
 * environment.
 *
 * @param defaultText the default as a user would write it, if there is a default
 * @param defaultValue the value when the setting is omitted; empty for a required setting
 * @param secret whether the value must be kept out of logs and error messages
 * @param description the text for the settings reference
 */
public record Setting<T>(
        String name,
        SettingType<T> type,
        Optional<String> defaultText,
        Optional<T> defaultValue,
        boolean secret,
        String description) {

    public static <T> Setting<T> of(String name, SettingType<T> type, String defaultText, String description) {
        return new Setting<>(
                name, type, Optional.of(defaultText), Optional.of(type.parse(defaultText)), false, description);
    }

    public static <T> Setting<T> required(String name, SettingType<T> type, String description) {
        return new Setting<>(name, type, Optional.empty(), Optional.empty(), false, description);
    }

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
}
