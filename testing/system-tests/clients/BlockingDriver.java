import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.WatchOptions;
import io.trivet.blocking.BlockingBatch;
import io.trivet.blocking.BlockingRegistration;
import io.trivet.blocking.BlockingTransaction;
import io.trivet.blocking.BlockingView;
import io.trivet.blocking.Lease;
import io.trivet.blocking.Trivet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

final class BlockingDriver extends JavaDriver {
    @Override
    Object connect(List<String> urls, Duration timeout, boolean isProxy) {
        var builder =
                Trivet.builder(urls.toArray(String[]::new)).timeout(timeout).token(TOKEN);
        return (isProxy ? builder.loadBalancer(true) : builder.caPath(CA)).build();
    }

    @Override
    Object run(Object target, String verb, Arguments in) {
        return switch (target) {
            case Trivet db -> call(db, verb, in);
            case BlockingBatch batch when verb.equals("execute") -> throwFirst(batch.execute());
            case BlockingBatch batch -> finish(() -> batch.increment(in.key(), 1, in.options(1)));
            case BlockingTransaction steps
            when verb.equals("commit") -> steps.commit(in.options(0)).replayed();
            case BlockingTransaction steps
            when verb.equals("if_held") ->
                steps.ifHeld((Lease) in.all().getList().getFirst());
            case BlockingTransaction steps when verb.equals("if_absent") -> steps.ifAbsent(in.key());
            case BlockingTransaction steps -> steps.increment(in.key(), 1);
            case Lease lease when verb.equals("held") -> lease.isHeld();
            case Lease lease when verb.equals("number") -> lease.fencingNumber();
            case Lease lease when verb.equals("release") -> finish(lease::close);
            case Lease lease -> {
                CompletableFuture<String> loss = new CompletableFuture<>();
                lease.onLost(loss::complete);
                yield loss.join();
            }
            case BlockingRegistration registration -> registration.problem();
            default -> texts(((BlockingView) target).asMap());
        };
    }

    private static Object call(Trivet db, String verb, Arguments in) {
        return switch (verb) {
            case "close" -> finish(db::close);
            case "batch" -> db.batch();
            case "transaction" -> db.transaction();
            case "get" -> db.get(in.key());
            case "keys" ->
                db.page(in.key(), new ListOptions()).entries().stream()
                        .map(KeyValue::key)
                        .toList();
            case "put" -> db.put(in.key(), in.value(), in.options(2));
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
            case "watch" -> {
                Events events = new Events(new LinkedBlockingQueue<>());
                db.watch(in.key(), new WatchOptions().setExisting(true), events.queue()::add);
                yield events;
            }
            default -> throw new UnsupportedOperationException(verb);
        };
    }
}
