package io.trivet.worker.store;

import io.trivet.postgres.PostgresServer;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives each test an empty database on a shared server. */
final class SharedPostgresExtension implements ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(SharedPostgresExtension.class);

    /** One test makes a commit wait for a standby, which requires WAL senders. */
    private static final Map<String, String> SETTINGS = Map.of("max_wal_senders", "2");

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == TestDatabase.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        PostgresServer server = test.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(PostgresServer.class, shared -> startServer(), PostgresServer.class);
        TestDatabase database = test.getStore(NAMESPACE)
                .computeIfAbsent(TestDatabase.class, own -> new TestDatabase(server), TestDatabase.class);
        database.empty();
        return database;
    }

    private static PostgresServer startServer() {
        PostgresServer server = PostgresServer.temporary(SETTINGS);
        try (TestDatabase database = new TestDatabase(server)) {
            database.makeLoginsCheap();
        }
        return server;
    }
}
