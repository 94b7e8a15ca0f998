package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlPromptTest {
    private static final int CLOSED_PORT = 1;

    @Test
    void reportsARefusedConnection() {
        PostgresAccess access = new PostgresAccess("127.0.0.1", CLOSED_PORT, "trivet", "trivet", "secret");
        String message = assertThrows(
                        UserError.class, () -> SqlPrompt.run(access, List.of("-c", "select 1"), Terminal.standard()))
                .getMessage();
        assertTrue(message.contains("Connection refused"), message);
    }
}
