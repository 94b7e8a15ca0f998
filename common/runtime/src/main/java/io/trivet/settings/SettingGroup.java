package io.trivet.settings;

import java.util.List;
import java.util.function.Predicate;

/** Related settings, in the order of the settings reference, and the rules between them. */
public record SettingGroup(String title, List<Setting<?>> settings, List<Rule> rules) {
    public SettingGroup {
        settings = List.copyOf(settings);
        rules = List.copyOf(rules);
    }

    /**
     * A condition that the values of some settings must meet.
     *
     * @param settings the settings that the condition reads; the rule is skipped if any of them is invalid
     * @param message the error message if the condition is false
     */
    public record Rule(List<Setting<?>> settings, Predicate<Configuration> condition, String message) {
        public Rule {
            settings = List.copyOf(settings);
        }
    }
}
