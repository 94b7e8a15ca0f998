package io.trivet.local.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.local.tools.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LinkProxyTest {
    private static final int CLOSED_PORT = 1;

    @Test
    void forwardsToARunningNodeUntilTheLinkIsCut() throws IOException {
        AtomicBoolean cut = new AtomicBoolean();
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getByName(LocalPorts.HOST));
                LinkProxy proxy = new LinkProxy(0, () -> List.of(CLOSED_PORT, target.getLocalPort()), cut::get);
                Socket client = new Socket(LocalPorts.HOST, proxy.start());
                Socket node = target.accept()) {
            client.getOutputStream().write(1);
            assertEquals(1, node.getInputStream().read());
            node.getOutputStream().write(2);
            assertEquals(2, client.getInputStream().read());

            cut.set(true);
            node.getOutputStream().write(3);
            assertEquals(-1, client.getInputStream().read());
        }
    }
}
