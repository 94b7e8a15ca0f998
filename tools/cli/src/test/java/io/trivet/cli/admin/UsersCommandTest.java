package io.trivet.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.StoredToken;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UsersJson;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs the command, and checks its files with the authenticator that nodes use. */
final class UsersCommandTest {
    private Path file;
    private String token;

    @BeforeEach
    void addShop(@TempDir Path directory) {
        file = directory.resolve("users.json");
        token = run(0, "add shop --role client --read shop/ --read prices/ --write shop/ --common-name shop");
    }

    /** Returns standard output after a success, and standard error after a failure. */
    private String run(int exitCode, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] arguments = Stream.concat(Stream.of(line.split(" ")), Stream.of("--file=" + file))
                .toArray(String[]::new);
        UsersCommand command = new UsersCommand();
        OutputStream unread = OutputStream.nullOutputStream();
        command.useRuntime(
                null, Map.of(), new StandardStreams(InputStream.nullInputStream(), unread, unread, "", true));
        assertEquals(
                exitCode,
                new CommandLine(command)
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(arguments),
                err::toString);
        assertTrue(exitCode == 0 || out.toString().isEmpty(), out::toString);
        return (exitCode == 0 ? out : err).toString().strip();
    }

    private Future<Identity> authenticate(String secret) throws IOException {
        UserDirectory users = UsersJson.parse(file, Files.readString(file));
        return new Authenticator(
                        Optional.empty(), Optional.of(() -> users), Optional.empty(), System::currentTimeMillis)
                .authenticate(new Credentials.BearerToken(secret));
    }

    @Test
    void aProvidersUserGetsNoToken() {
        assertEquals("", run(0, "add admins --role operator --yes --oidc-group ops --oidc-subject ada"));

        assertTrue(run(0, "list").matches("(?s).*OIDC subject ada\\s+OIDC group ops"));
        assertTrue(run(2, "add others --role viewer --oidc-group ops").contains("only once"));
    }

    @Test
    void tokensWorkUntilTheyAreRevoked() throws IOException {
        String second = run(0, "token shop --expires 2999-01-31");
        assertEquals(
                List.of("shop/", "prices/"),
                authenticate(token).result().users().get(0).read().texts());
        assertFalse(Files.readString(file).contains(token));

        String id = StoredToken.of(token, Instant.MAX).id();
        assertTrue(run(0, "list").contains("token " + id + " expires"));
        run(0, "revoke shop " + id);
        assertTrue(authenticate(token).failed());
        assertEquals(
                Optional.of(Instant.parse("2999-01-31T00:00:00Z")),
                authenticate(second).result().expires());

        run(0, "remove shop --yes");
        assertTrue(authenticate(second).failed());
    }

    @Test
    void anOperatorHasAllKeysUnlessPrefixesAreGiven() {
        assertEquals("", run(0, "add ada --role operator --yes --no-token"));
        run(0, "add bob --role operator --yes --read a/");
        assertTrue(run(0, "list").contains("ada: operator, reads all keys, writes all keys"));
        assertTrue(run(0, "list").contains("bob: operator, reads 'a/', writes no keys"));
    }

    @ParameterizedTest
    @CsvSource({
        "add shop --role operator --yes, 1, already exists",
        "add a --role admin, 2, the role must be",
        "add a --role viewer --write a, 2, the role viewer cannot write",
        "add a --role client --read a/*, 2, no wildcards",
        "add a --role client --common-name shop, 2, only once",
        "add (token) --role client, 2, a name must",
        "token shop --expires 2020-01-01, 2, future date",
        "token shop --expires soon, 2, future date",
        "add a --role client --emergency, 2, only an operator",
        "remove shop --cluster, 2, --file excludes",
        "token nobody, 1, does not exist",
        "revoke shop 123, 1, has no token"
    })
    void aMistakeChangesNothing(String line, int exitCode, String message) throws IOException {
        String before = Files.readString(file);
        String error = run(exitCode, line);
        assertTrue(error.contains(message), error);
        assertEquals(before, Files.readString(file));
    }

    @Test
    void doesNotOverwriteAnInvalidFile() throws IOException {
        Files.writeString(file, "{");
        run(1, "add ada --role operator --yes");
        assertEquals("{", Files.readString(file));
    }

    @Test
    void newPermissionsKeepTheTokens() throws IOException {
        run(0, "set shop --role viewer --read a/ --yes");
        assertEquals(
                List.of("a/"),
                authenticate(token).result().users().get(0).read().texts());
    }
}
