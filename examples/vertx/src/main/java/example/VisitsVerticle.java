package example;

import io.trivet.api.KeyEvent;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/** Counts, watches a prefix and takes a lock, without blocking its event loop. */
public class VisitsVerticle extends VerticleBase {
    private TrivetClient client;

    public static void main(String[] arguments) {
        Vertx vertx = Vertx.vertx();
        try {
            vertx.deployVerticle(new VisitsVerticle()).await();
        } finally {
            vertx.close().await();
        }
    }

    @Override
    public Future<?> start() {
        String urls = System.getenv().getOrDefault("TRIVET_URL", "http://localhost:8000");
        TrivetClientOptions options = new TrivetClientOptions().setAddresses(List.of(urls.split(",")));
        client = TrivetClient.create(vertx, options.setToken(System.getenv("TRIVET_TOKEN")));
        return client.increment("example/visits", 1)
                .onSuccess(visits -> System.out.println("Visits: " + visits))
                .compose(visits -> watchOwnWrite())
                .onSuccess(change -> System.out.println(
                        "Changed: " + change.key() + " " + change.entry().text()))
                .compose(change -> client.lock("example").withLock(Duration.ofSeconds(30), lease -> {
                    System.out.println("Fencing number: " + lease.fencingNumber());
                    return Future.succeededFuture();
                }));
    }

    private Future<KeyEvent> watchOwnWrite() {
        Promise<KeyEvent> changed = Promise.promise();
        return client.watch("example/vertx/")
                .onSuccess(watch -> watch.handler(event -> {
                    if (event.type() == KeyEvent.Type.PUT) {
                        changed.tryComplete(event);
                    }
                }))
                .compose(watch -> client.put("example/vertx/greeting", "hello"))
                .compose(written -> changed.future());
    }

    @Override
    public Future<?> stop() {
        return client.close();
    }
}
