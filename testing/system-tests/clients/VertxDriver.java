import io.trivet.api.KeyValue;
import io.trivet.api.LockOptions;
import io.trivet.api.WatchOptions;
import io.trivet.client.Batch;
import io.trivet.client.KeyView;
import io.trivet.client.Lease;
import io.trivet.client.Registration;
import io.trivet.client.Transaction;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;

final class VertxDriver extends JavaDriver {
    private final Vertx vertx = Vertx.vertx();

    @Override
    Object connect(List<String> urls, Duration timeout, boolean isProxy) {
        var options =
                new TrivetClientOptions().setAddresses(urls).setTimeout(timeout).setToken(TOKEN);
        return TrivetClient.create(vertx, isProxy ? options.setLoadBalancer(true) : options.setCaPath(CA));
    }

    @Override
    Object run(Object target, String verb, Arguments in) {
        return switch (target) {
            case TrivetClient db when verb.equals("batch") -> db.batch();
            case TrivetClient db when verb.equals("transaction") -> db.transaction();
            case TrivetClient db -> call(db, verb, in).await();
            case Batch batch
            when verb.equals("execute") -> throwFirst(batch.execute().await());
            case Batch batch -> finish(() -> batch.increment(in.key(), 1, in.options(1)));
            case Transaction steps
            when verb.equals("commit") -> steps.commit(in.options(0)).await().replayed();
            case Transaction steps
            when verb.equals("if_held") ->
                steps.ifHeld((Lease) in.all().getList().getFirst());
            case Transaction steps when verb.equals("if_absent") -> steps.ifAbsent(in.key());
            case Transaction steps -> steps.increment(in.key(), 1);
            case Lease lease when verb.equals("held") -> lease.isHeld();
            case Lease lease when verb.equals("number") -> lease.fencingNumber();
            case Lease lease when verb.equals("release") -> lease.release().await();
            case Lease lease ->
                Future.<String>future(loss -> lease.onLost(loss::complete)).await();
            case Registration registration -> registration.problem();
            default -> texts(((KeyView) target).asMap());
        };
    }

    private static Future<?> call(TrivetClient db, String verb, Arguments in) {
        return switch (verb) {
            case "close" -> db.close();
            case "get" -> db.get(in.key());
            case "keys" ->
                db.list(in.key())
                        .map(page -> page.entries().stream().map(KeyValue::key).toList());
            case "put" -> db.put(in.key(), Buffer.buffer(in.value()), in.options(2));
            case "delete" -> db.delete(in.key(), in.options(1));
            case "touch" -> db.touch(in.key(), Duration.ofHours(1), in.options(1));
            case "increment" -> db.increment(in.key(), 1, in.options(1));
            case "update" -> db.update(in.key(), Map.class, old -> addVisit(old.orElseThrow()));
            case "delete_prefix" -> db.deletePrefix(in.key());
            case "lock" ->
                db.lock(in.key(), new LockOptions().setLease(in.seconds(1))).acquire(in.seconds(2));
            case "put_owned" -> db.putOwned(in.key(), "me", in.seconds(1));
            case "register" -> db.register(in.key(), "me", in.seconds(1));
            case "view" -> db.view(in.key());
            case "watch" ->
                db.watch(in.key(), new WatchOptions().setExisting(true)).map(watch -> {
                    Events events = new Events(new LinkedBlockingQueue<>());
                    watch.handler(events.queue()::add);
                    return events;
                });
            default -> throw new UnsupportedOperationException(verb);
        };
    }
}
