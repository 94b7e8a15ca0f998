package io.trivet.transport.cluster;

import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Delivers the messages of a node without cluster ports to the node itself. It saves the start of Hazelcast. */
record LoneSession(String node, String id, MessageRoutes routes) {

    boolean send(String address, Buffer body, Runnable onWritten) {
        String prefix = EventBusAddresses.sessionPrefix(node, id);
        MessageRoutes.Inbox inbox =
                address.startsWith(prefix) ? routes.endpoints().get(address.substring(prefix.length())) : null;
        boolean sent = inbox != null && inbox.offer(body);
        if (sent) {
            onWritten.run();
        }
        return sent;
    }

    void publish(String topic, Buffer body) {
        routes.topics().getOrDefault(topic, List.of()).forEach(inbox -> inbox.offer(body));
    }
}
