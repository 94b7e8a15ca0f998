package example;

import io.trivet.api.LimitExceededException;
import io.trivet.api.WriteOptions;
import io.trivet.blocking.Trivet;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Returns futures, so it also suits WebFlux. With MVC alone, you can leave out async(). */
@RestController
class ShopController {
    private static final WriteOptions THREE_PER_MINUTE =
            new WriteOptions().setTtl(Duration.ofMinutes(1)).setMax(3);

    private final Trivet trivet;
    private final ShopSettings settings;

    record Order(String customer, Instant placedAt) {}

    ShopController(Trivet trivet, ShopSettings settings) {
        this.trivet = trivet;
        this.settings = settings;
    }

    @GetMapping("/greeting")
    String greeting() {
        return settings.getGreeting();
    }

    @PostMapping("/orders/{customer}")
    CompletableFuture<Order> order(@PathVariable String customer) {
        Order order = new Order(customer, Instant.now());
        return trivet.async()
                .increment("shop/rate/" + customer, 1, THREE_PER_MINUTE)
                .thenCompose(count -> trivet.async().putJson("shop/orders/" + order.placedAt() + customer, order))
                .thenApply(written -> order);
    }

    @ExceptionHandler(LimitExceededException.class)
    @ResponseStatus(HttpStatus.TOO_MANY_REQUESTS)
    String tooManyOrders() {
        return "Please wait a minute.";
    }
}
