package io.trivet.cli.connection;

import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A file that names a cluster, its authority and a token's file, so that commands need no options. */
record ClientFile(List<String> urls, Optional<Path> authorities, Optional<Path> token) {
    static final String NAME = "client.json";
    static final String VARIABLE = "TRIVET_CLIENT_FILE";

    /** Returns the place of the user's own file, which need not exist. */
    static Optional<Path> ofUser(Map<String, String> environment) {
        return path(environment.get("XDG_CONFIG_HOME"))
                .or(() -> path(environment.get("HOME")).map(home -> home.resolve(".config")))
                .map(directory -> directory.resolve("trivet").resolve(NAME));
    }

    static Optional<ClientFile> find(Map<String, String> environment) {
        return path(environment.get(VARIABLE))
                .or(() -> ofUser(environment).filter(Files::exists))
                .or(() -> Optional.of(Path.of(HostSettings.DIRECTORY, NAME)).filter(Files::isReadable))
                .map(ClientFile::read);
    }

    private static ClientFile read(Path file) {
        try {
            Path real = file.toRealPath();
            JsonObject json = new JsonObject(Files.readString(real));
            if (json.getValue("urls") instanceof JsonArray urls
                    && Set.of("urls", "cacert", "token_file").containsAll(json.fieldNames())) {
                return new ClientFile(
                        urls.stream().map(String::valueOf).toList(),
                        path(json.getString("cacert")).map(real::resolveSibling),
                        path(json.getString("token_file")).map(real::resolveSibling));
            }
        } catch (IOException failure) {
            throw CliFailure.usage("Cannot read the client file " + file + " (" + failure + ").");
        } catch (DecodeException invalid) {
            throw CliFailure.usage("The client file " + file + " is not a valid JSON object.");
        }
        throw CliFailure.usage(
                "The client file " + file + " needs the list 'urls', and may have 'cacert' and 'token_file'.");
    }

    /** The paths are relative to the file, so its directory can be copied. */
    static JsonObject json(List<String> urls, String user) {
        return JsonObject.of("urls", urls, "cacert", "ca.crt", "token_file", user + ".token");
    }

    private static Optional<Path> path(String text) {
        return Optional.ofNullable(text).filter(set -> !set.isBlank()).map(Path::of);
    }
}
