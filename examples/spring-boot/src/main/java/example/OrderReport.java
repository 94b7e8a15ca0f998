package example;

import io.trivet.api.KeyValue;
import io.trivet.blocking.Lease;
import io.trivet.blocking.Trivet;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** A job that only one instance of the application runs at a time. */
@Component
class OrderReport {
    private final Trivet trivet;

    OrderReport(Trivet trivet) {
        this.trivet = trivet;
    }

    String write() {
        try (Lease lease = trivet.lock("report").acquire(Duration.ofSeconds(30))) {
            StringBuilder report = new StringBuilder("Fencing number " + lease.fencingNumber() + ":");
            for (KeyValue entry : trivet.list("shop/orders/")) {
                ShopController.Order order = trivet.parseJson(entry, ShopController.Order.class);
                report.append(' ').append(order.customer());
            }
            return report.toString();
        }
    }
}
