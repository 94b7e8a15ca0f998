package io.trivet.controller.sites;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The credentials with which a controller pulls from linked sites. */
public record SiteSettings(Optional<Path> tokens, Optional<Path> authorities) {
    private static final Setting<Optional<Path>> TOKEN_DIR = Setting.optional(
            "SITE_TOKEN_DIR",
            SettingType.PATH,
            "A directory with one file for each other site. The file has the site's name, and contains the token"
                    + " of a user with the role `site` there. Changes need no restart.");
    private static final Setting<Optional<Path>> CA = Setting.optional(
            "SITE_CA",
            SettingType.PATH,
            "A PEM file with the certificate authorities of the other sites. If unset, those of Java apply."
                    + " Changes need no restart.");

    public static final SettingGroup GROUP = new SettingGroup("Linked sites", List.of(TOKEN_DIR, CA), List.of());

    public static SiteSettings read(Configuration configuration) {
        return new SiteSettings(configuration.get(TOKEN_DIR), configuration.get(CA));
    }
}
