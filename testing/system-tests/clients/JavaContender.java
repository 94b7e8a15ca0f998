import io.trivet.client.Lease;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/** The Java twin of "contend" in scenarios.py. Its arguments are the lock's name and the shared file. */
final class JavaContender {
    public static void main(String[] arguments) throws Exception {
        TrivetClientOptions options = new TrivetClientOptions()
                .setAddresses(List.of(System.getenv("TRIVET_URL").split(",")))
                .setToken(System.getenv("TRIVET_TOKEN"))
                .setCaPath(System.getenv("TRIVET_CACERT"))
                .setTimeout(Duration.ofSeconds(25));
        TrivetClient client = TrivetClient.create(Vertx.vertx(), options);
        Path journal = Path.of(arguments[1]);
        FutureTask<byte[]> input = new FutureTask<>(System.in::readAllBytes);
        new Thread(input).start();
        while (!input.isDone()) {
            Lease lease = client.lock(arguments[0]).acquire(Duration.ofMinutes(1)).await();
            Files.writeString(journal, "enter " + lease.fencingNumber() + "\n", StandardOpenOption.APPEND);
            // This stands for work under the lock, during which a second holder would show in the journal.
            Thread.sleep(20);
            Files.writeString(journal, "leave " + lease.fencingNumber() + "\n", StandardOpenOption.APPEND);
            lease.release().await();
            System.out.println("{\"turn\": " + lease.fencingNumber() + "}");
        }
        System.exit(0);
    }
}
