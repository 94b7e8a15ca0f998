package io.trivet.http.server;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;

/** Formats HTTP dates. An instance caches the text for the current second. */
public final class HttpDate {
    private static final int MILLIS_PER_SECOND = 1_000;
    private static final String[] DAYS = {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
    private static final String[] MONTHS = {
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"
    };

    private final AtomicReference<Cached> cached = new AtomicReference<>(new Cached(Long.MIN_VALUE, ""));

    private record Cached(long second, String text) {}

    /** Avoids {@code DateTimeFormatter}, which costs as much as all other headers of a read together. */
    public static String format(long wallClock) {
        LocalDateTime time =
                LocalDateTime.ofEpochSecond(Math.floorDiv(wallClock, MILLIS_PER_SECOND), 0, ZoneOffset.UTC);
        StringBuilder text = new StringBuilder(32);
        text.append(DAYS[time.getDayOfWeek().ordinal()]).append(", ");
        twoDigits(text, time.getDayOfMonth()).append(' ');
        text.append(MONTHS[time.getMonthValue() - 1]).append(' ');
        twoDigits(text, time.getYear() / 100);
        twoDigits(text, time.getYear() % 100).append(' ');
        twoDigits(text, time.getHour()).append(':');
        twoDigits(text, time.getMinute()).append(':');
        return twoDigits(text, time.getSecond()).append(" GMT").toString();
    }

    private static StringBuilder twoDigits(StringBuilder text, int number) {
        return text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }

    String formatCached(long wallClock) {
        long second = Math.floorDiv(wallClock, MILLIS_PER_SECOND);
        Cached last = cached.get();
        if (last.second != second) {
            last = new Cached(second, format(wallClock));
            cached.set(last);
        }
        return last.text;
    }
}
