package io.trivet.local;

import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A minimal SQL prompt for machines without psql. */
final class SqlPrompt {
    private static final int TIMEOUT_SECONDS = 60;

    private final PgConnection connection;
    private final Terminal terminal;

    private SqlPrompt(PgConnection connection, Terminal terminal) {
        this.connection = connection;
        this.terminal = terminal;
    }

    /** Returns the exit code. The only supported psql option is {@code -c STATEMENT}. */
    static int run(PostgresAccess access, List<String> options, Terminal terminal) {
        boolean isStatement = options.size() == 2 && options.get(0).equals("-c");
        if (!isStatement && !options.isEmpty()) {
            throw new UserError("psql is not installed, and the built-in prompt supports only -c STATEMENT."
                    + " Install psql, or connect another client to " + access + ".");
        }
        Vertx vertx = Vertx.vertx();
        try {
            SqlPrompt prompt = new SqlPrompt(await(PgConnection.connect(vertx, options(access))), terminal);
            return isStatement ? prompt.execute(options.get(1)) : prompt.readAndExecute();
        } catch (CompletionException e) {
            throw new UserError("Cannot connect to " + access + " (" + e.getCause() + ").");
        } finally {
            vertx.close();
        }
    }

    private static PgConnectOptions options(PostgresAccess access) {
        return new PgConnectOptions()
                .setHost(access.host())
                .setPort(access.port())
                .setDatabase(access.database())
                .setUser(access.user())
                .setPassword(access.password());
    }

    private int readAndExecute() {
        terminal.printError("psql is not installed; using a basic prompt. End statements with ';'. Quit with Ctrl-D.");
        StringBuilder statement = new StringBuilder();
        int code = 0;
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new FileInputStream(FileDescriptor.in), Charset.defaultCharset()))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                statement.append(line).append('\n');
                if (line.stripTrailing().endsWith(";")) {
                    code = execute(statement.toString());
                    statement.setLength(0);
                }
            }
            return statement.toString().isBlank() ? code : execute(statement.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int execute(String statement) {
        try {
            for (RowSet<Row> rows = await(connection.query(statement).execute()); rows != null; rows = rows.next()) {
                print(rows);
            }
            return 0;
        } catch (CompletionException e) {
            terminal.printError(e.getCause().getMessage());
            return 1;
        }
    }

    private void print(RowSet<Row> rows) {
        if (rows.columnsNames() != null) {
            terminal.println(String.join(" | ", rows.columnsNames()));
            rows.forEach(row -> terminal.println(format(row)));
        }
        terminal.println("(" + rows.rowCount() + " rows)");
    }

    private static String format(Row row) {
        return IntStream.range(0, row.size())
                .mapToObj(row::getValue)
                .map(value ->
                        value instanceof Buffer bytes ? "\\x" + HexFormat.of().formatHex(bytes.getBytes()) : "" + value)
                .collect(Collectors.joining(" | "));
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
