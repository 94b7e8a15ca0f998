package io.trivet.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads server-sent events block by block and remembers the last id, as a browser does. */
final class EventStreamClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final HttpURLConnection connection;
    private final BufferedReader lines;
    private String lastId = "";

    EventStreamClient(int port, String target, String... headers) {
        try {
            connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + target).toURL().openConnection();
            connection.setReadTimeout(TIMEOUT_MILLIS);
            for (String header : headers) {
                int colon = header.indexOf(':');
                connection.setRequestProperty(
                        header.substring(0, colon), header.substring(colon + 1).strip());
            }
            lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String header(String name) {
        return connection.getHeaderField(name);
    }

    String lastId() {
        return lastId;
    }

    /** Returns the next event, skipping ids and comments. Empty at the end of the stream. */
    Optional<String> next() {
        Optional<String> block = block();
        while (block.filter(text -> text.isEmpty() || text.startsWith(":") || text.startsWith("retry"))
                .isPresent()) {
            block = block();
        }
        return block;
    }

    /** Returns the next block that starts with the given text. */
    String until(String beginning) {
        Optional<String> block = block();
        while (block.isPresent() && !block.get().startsWith(beginning)) {
            block = block();
        }
        return block.orElseThrow();
    }

    /** Reads until a new id arrives. */
    String nextId() {
        String before = lastId;
        while (lastId.equals(before)) {
            block().orElseThrow();
        }
        return lastId;
    }

    private Optional<String> block() {
        try {
            StringBuilder block = new StringBuilder();
            String line = lines.readLine();
            if (line == null) {
                return Optional.empty();
            }
            for (; line != null && !line.isEmpty(); line = lines.readLine()) {
                if (line.startsWith("id: ")) {
                    lastId = line.substring(4);
                } else {
                    block.append(block.isEmpty() ? "" : "\n").append(line);
                }
            }
            return Optional.of(block.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
