package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the limit per address with stub connections. Real ones would come from loopback, which is exempt. */
class ConnectionLimiterTest {
    private final ConnectionLimiter connections = new ConnectionLimiter(new Capacity(1, 1, 6));

    private static final class StubConnection implements InvocationHandler {
        private final SocketAddress address;
        private Handler<?> closeHandler;
        private boolean closed;

        StubConnection(String ip) {
            address = SocketAddress.inetSocketAddress(new InetSocketAddress(ip, 1));
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            if (method.getName().equals("closeHandler")) {
                closeHandler = (Handler<?>) arguments[0];
            }
            closed |= method.getName().equals("close");
            return method.getName().equals("remoteAddress") ? address : null;
        }
    }

    private StubConnection connect(String ip) {
        StubConnection stub = new StubConnection(ip);
        Class<?>[] types = {HttpConnection.class};
        connections.handle((HttpConnection) Proxy.newProxyInstance(getClass().getClassLoader(), types, stub));
        return stub;
    }

    private long admittedOfTen(String ip) {
        return Stream.generate(() -> connect(ip))
                .limit(10)
                .filter(stub -> !stub.closed)
                .count();
    }

    @Test
    void oneAddressGetsHalfOfTheConnections() {
        assertEquals(3, admittedOfTen("192.0.2.1"));
        assertEquals(3, admittedOfTen("2001:db8::1"));
        assertEquals(0, admittedOfTen("192.0.2.2"));
    }

    @Test
    void aClosedConnectionMakesRoomForItsAddress() {
        StubConnection first = connect("192.0.2.1");
        assertEquals(2, admittedOfTen("192.0.2.1"));
        first.closeHandler.handle(null);
        assertEquals(1, admittedOfTen("192.0.2.1"));
    }

    @Test
    void loopbackIsExempt() {
        assertEquals(6, admittedOfTen("::1"));
    }
}
