package io.trivet.benchmark.tools;

import io.trivet.local.tools.LocalPorts;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The stores with a single leader that Trivet is compared with. */
public enum RaftProduct {
    ETCD,
    CONSUL;

    /** Consul recommends this multiplier for production. Each node has its own address for its other ports. */
    private static final String CONSUL_SETTINGS = """
            node_name = "%1$s", bootstrap_expect = %2$d, retry_join = ["127.0.85.1"], retry_interval = "1s"
            bind_addr = "127.0.85.%3$d", client_addr = "127.0.85.%3$d", addresses { http = "127.0.0.1" }
            performance { raft_multiplier = 1 }, limits { http_max_conns_per_client = 2000 }
            ports { http = %4$d }, disable_update_check = true, log_level = "warn"
            """;

    /** Describes the installed version and its timing. Fails if the program is not installed. */
    public String version() {
        return this == ETCD
                ? ExternalTool.version("etcd", "etcd-server") + " with default timeouts"
                : ExternalTool.firstLine(List.of("consul", "version")) + " with raft_multiplier 1";
    }

    public String healthPath() {
        return this == ETCD ? "/health" : "/v1/operator/autopilot/health";
    }

    public Future<Boolean> isLeader(LocalHttpClient http, int port) {
        if (this == CONSUL) {
            return http.getJson(port, "/v1/agent/self")
                    .map(agent -> agent.getJsonObject("Stats").getJsonObject("consul"))
                    .map(server -> server.getString("leader").equals("true"));
        }
        return http.post(port, "/v3/maintenance/status", Buffer.buffer("{}")).map(response -> {
            JsonObject status = response.json();
            String self = status.getJsonObject("header").getString("member_id");
            return status.getString("leader", "").equals(self);
        });
    }

    String nodeName(int index) {
        return (this == ETCD ? "e" : "c") + (index + 1);
    }

    /** @param ports the client ports of all nodes, followed by as many ports for the traffic between them */
    List<String> command(int index, int[] ports) {
        int nodes = ports.length / 2;
        if (this == CONSUL) {
            String settings = CONSUL_SETTINGS.formatted(nodeName(index), nodes, index + 1, ports[index]);
            return List.of("consul", "agent", "-server", "-hcl", settings);
        }
        String cluster = IntStream.range(0, nodes)
                .mapToObj(i -> nodeName(i) + "=" + LocalPorts.url(ports[nodes + i]))
                .collect(Collectors.joining(","));
        String clientUrl = LocalPorts.url(ports[index]);
        String peerUrl = LocalPorts.url(ports[nodes + index]);
        List<String> command = new ArrayList<>(List.of("etcd", "--logger", "zap", "--initial-cluster-state", "new"));
        command.addAll(List.of("--name", nodeName(index), "--initial-cluster", cluster));
        command.addAll(List.of("--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl));
        command.addAll(List.of("--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl));
        return command;
    }
}
