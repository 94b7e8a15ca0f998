package io.trivet.local;

import io.trivet.auth.UsersFileException;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.PostgresException;
import io.trivet.postgres.TestKitCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * The program that runs one cluster for the test kit. It reads a command from each line of its standard input, and
 * prints a reply. {@link TestKitCodec} encodes both. The first line describes the cluster.
 *
 * <p>The program destroys the cluster when its input ends. The system closes that pipe even if the test is killed.
 */
public final class TestKitServer {
    /** Tells replies from anything else that a JVM prints. */
    private static final String REPLY_PREFIX = "reply ";

    private static final long POLL_MILLIS = 20;

    private final BlockingQueue<String> commands = new ArrayBlockingQueue<>(1);
    private final Cancellation cancellation = Cancellation.onShutdown();
    private final Terminal terminal = Terminal.standard();

    private TestKitServer() {}

    /** The only argument is a cache directory for this version of Trivet. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CliRuntime.configureLibraries();
        new TestKitServer().run(new DirectoryCache(Path.of(arguments[0])));
    }

    private void run(DirectoryCache cache) throws IOException, InterruptedException {
        Thread reader = new Thread(this::readCommands, "commands");
        reader.setDaemon(true);
        reader.start();
        try (DisposableCluster cluster = new DisposableCluster(TestKitSpec.fromFields(nextCommand()), cancellation)) {
            reply(() -> cluster.start(cache));
            while (true) {
                Map<String, String> command = nextCommand();
                reply(() -> Map.of("result", execute(cluster, command.get("command"), command.get("argument"))));
            }
        } catch (UserError ended) {
            terminal.printError(ended.getMessage());
        } finally {
            cancellation.cleanupFinished();
        }
    }

    private static String execute(DisposableCluster cluster, String command, String argument) {
        String result = "";
        switch (command) {
            case "pause" -> cluster.pause(argument);
            case "resume" -> cluster.resume(argument);
            case "kill" -> cluster.kill(argument);
            case "restart" -> cluster.restart(argument);
            case "heal" -> cluster.heal();
            case "clear" -> cluster.requests().deleteAllKeys();
            case "leader" -> result = cluster.requests().leaderOf(argument);
            default -> throw UserError.usage("Unknown command '" + command + "'.");
        }
        return result;
    }

    private void reply(Callable<Map<String, String>> action) {
        Map<String, String> reply;
        try {
            reply = action.call();
        } catch (UserError | PostgresException | UsersFileException e) {
            reply = Map.of("error", String.valueOf(e.getMessage()));
        } catch (Exception e) {
            reply = Map.of("error", e.toString());
        }
        terminal.println(REPLY_PREFIX + TestKitCodec.encode(reply));
    }

    private Map<String, String> nextCommand() throws InterruptedException {
        String line = null;
        while (line == null) {
            cancellation.throwIfCancelled();
            line = commands.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        return TestKitCodec.decode(line);
    }

    /** Runs on its own thread, so that the end of the input also cancels a running command. */
    private void readCommands() {
        try {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(commands::add);
        } finally {
            cancellation.cancel();
        }
    }
}
