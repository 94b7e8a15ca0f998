package io.trivet.auth;

import java.util.Locale;
import java.util.stream.Stream;

/** Decides which routes a user may call. */
public enum UserRole {
    CLIENT,
    VIEWER,
    OPERATOR;

    public static UserRole parse(String text) {
        return Stream.of(values())
                .filter(role -> role.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the role must be client, viewer or operator"));
    }

    public boolean has(Privilege privilege) {
        return switch (privilege) {
            case NONE, ROUTING, KEYS -> true;
            case MONITOR -> this != CLIENT;
            case ADMIN -> this == OPERATOR;
        };
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
