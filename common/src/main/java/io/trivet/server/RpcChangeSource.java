package io.trivet.server;

import io.trivet.bus.Desk;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangeSource;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.WorkerDirectory;
import io.vertx.core.Future;
import java.util.Optional;

/** The way from those who watch here to the lanes that lead, over the bus. */
final class RpcChangeSource implements ChangeSource {
    private final Desk desk;
    private final ClusterInfo cluster;
    private final WorkerDirectory directory;

    RpcChangeSource(Desk desk, ClusterInfo cluster, WorkerDirectory directory) {
        this.desk = desk;
        this.cluster = cluster;
        this.directory = directory;
    }

    @Override
    public Optional<ClusterMap> map() {
        return cluster.map();
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        int leader = cluster.leader(partition)
                .orElseGet(
                        () -> cluster.map().orElseThrow().assignment(partition).preferredLeader());
        return directory.laneAddress(leader, partition);
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        return desk.ask(address, new Question.Watch(poll), limitMillis)
                .map(response -> ((Response.Watched) response).changes());
    }
}
