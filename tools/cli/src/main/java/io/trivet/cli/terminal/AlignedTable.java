package io.trivet.cli.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prints rows in aligned columns. On a terminal, the words for a state have a colour. */
public final class AlignedTable {
    private static final int RED = 31;
    private static final int GREEN = 32;
    private static final int YELLOW = 33;
    private static final Map<String, Integer> COLOURS = Map.ofEntries(
            Map.entry("UP", GREEN),
            Map.entry("HEALTHY", GREEN),
            Map.entry("OK", GREEN),
            Map.entry("ACTIVE", GREEN),
            Map.entry("WAITING", YELLOW),
            Map.entry("CATCHING-UP", YELLOW),
            Map.entry("SUSPECT", YELLOW),
            Map.entry("DEGRADED", YELLOW),
            Map.entry("WARNING", YELLOW),
            Map.entry("DOWN", RED),
            Map.entry("UNAVAILABLE", RED),
            Map.entry("PROBLEM", RED));

    private final List<List<String>> rows = new ArrayList<>();

    public AlignedTable row(Object... cells) {
        rows.add(Stream.of(cells)
                .map(cell -> cell == null || cell.equals("") ? "-" : PrintableText.line(cell.toString()))
                .toList());
        return this;
    }

    public void print(StandardStreams streams) {
        int[] widths = new int[rows.get(0).size()];
        rows.forEach(row -> Arrays.setAll(
                widths, column -> Math.max(widths[column], row.get(column).length())));
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String cell = row.get(column);
                boolean coloured = streams.hasColours() && COLOURS.containsKey(cell);
                line.append(coloured ? "\033[" + COLOURS.get(cell) + "m" + cell + "\033[0m" : cell);
                line.append(" ".repeat(widths[column] - cell.length() + 2));
            }
            streams.printUnescaped(line.toString().stripTrailing());
        }
    }
}
