package io.trivet.transport.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RpcRequestTest {
    @Test
    void everyTypeOfRequestHasATypeOfResponse() {
        Set<Class<?>> missing = new HashSet<>(List.of(RpcRequest.class.getPermittedSubclasses()));
        missing.removeAll(RpcRequest.RESPONSE_TYPES.keySet());
        assertEquals(Set.of(RpcRequest.ToReplica.class), missing);
    }

    @Test
    void onlyItsOwnTypeOfResponseAnswersARequest() {
        assertTrue(new RpcRequest.Ping().isAnsweredBy(new RpcResponse.Ok()));
        assertFalse(new RpcRequest.GetClock().isAnsweredBy(new RpcResponse.Ok()));
    }
}
