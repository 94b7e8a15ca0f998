package io.trivet.transport.message;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RpcRequestTest {

    @Test
    void onlyItsOwnTypeOfResponseAnswersARequest() {
        assertTrue(new RpcRequest.Ping().isAnsweredBy(new RpcResponse.Ok()));
        assertFalse(new RpcRequest.GetClock().isAnsweredBy(new RpcResponse.Ok()));
    }
}
