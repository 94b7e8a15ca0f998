package io.trivet.auth;

import java.util.Locale;
import java.util.stream.Stream;

/** Decides which routes a user may call. */
public enum UserRole {
    CLIENT,
    VIEWER,
    BACKUP,
    OPERATOR;

    public static UserRole parse(String text) {
        return Stream.of(values())
                .filter(role -> role.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the role must be client, viewer, backup or operator"));
    }

    public boolean has(Privilege privilege) {
        return switch (privilege) {
            case NONE, ROUTING, KEYS -> true;
            case MONITOR -> this == VIEWER || this == OPERATOR;
            case BACKUP -> this == BACKUP || this == OPERATOR;
            case ADMIN -> this == OPERATOR;
        };
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
