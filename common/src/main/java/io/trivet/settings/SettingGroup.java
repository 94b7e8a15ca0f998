package io.trivet.settings;

import java.util.List;
import java.util.function.Predicate;

/** The settings of one part of a process, in the order in which people read of them. */
public record SettingGroup(String title, List<Setting<?>> settings, List<Rule> rules) {
    public SettingGroup {
        settings = List.copyOf(settings);
        rules = List.copyOf(rules);
    }

    /**
     * What must hold between settings.
     *
     * @param about the settings it looks at: it is not asked when one of them is already wrong by itself
     * @param otherwise the sentence for whoever broke it
     */
    public record Rule(List<Setting<?>> settings, Predicate<Configuration> condition, String message) {
        public Rule {
            settings = List.copyOf(settings);
        }
    }
}
