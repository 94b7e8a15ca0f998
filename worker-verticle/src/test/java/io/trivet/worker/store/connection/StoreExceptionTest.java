package io.trivet.worker.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class StoreExceptionTest {
    @Test
    void leavesOutTheSystemCall() {
        IOException reset = new IOException("recvAddress(..) failed: Connection reset by peer");
        assertEquals(
                "PostgreSQL cannot be reached: Connection reset by peer",
                StoreException.from(reset).getMessage());
    }
}
