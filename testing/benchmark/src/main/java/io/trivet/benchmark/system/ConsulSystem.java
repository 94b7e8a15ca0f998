package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.tools.Base64Text;
import io.trivet.benchmark.tools.RaftProcess;
import io.trivet.benchmark.tools.RaftProduct;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Three servers of Consul, for gets and puts. */
public final class ConsulSystem extends RaftSystem {
    private static final int MAX_TRANSACTION_KEYS = 64;

    public ConsulSystem(BenchmarkContext context) {
        super(context, RaftProduct.CONSUL, RaftProcess.DEFAULT_NODES);
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        return context.wrk(measurement, "consul", ports, round);
    }

    @Override
    public void preload(DataSet data, int firstKey) {
        new DataLoader(context, data, "Consul", MAX_TRANSACTION_KEYS, this::write).run(firstKey);
    }

    private Future<?> write(int node, List<String> keys, String value) {
        JsonObject set = JsonObject.of("Verb", "set", "Value", Base64Text.encoded(value));
        JsonArray operations = new JsonArray();
        keys.forEach(key -> operations.add(JsonObject.of("KV", set.copy().put("Key", key))));
        int port = ports.get(node % ports.size());
        return context.http().put(port, "/v1/txn", operations.toBuffer()).expecting(response -> response.isOk());
    }

    /** Counts the elections after the first, which has term 2. */
    @Override
    public long failovers() {
        JsonObject self = context.await("A request", TIMEOUT, context.http().getJson(ports.get(0), "/v1/agent/self"));
        return Long.parseLong(self.getJsonObject("Stats").getJsonObject("raft").getString("term")) - 2;
    }
}
