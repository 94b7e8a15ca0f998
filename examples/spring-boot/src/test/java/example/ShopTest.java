package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trivet.blocking.Trivet;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.trivet.spring.TrivetConfigChangedEvent;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.event.EventListener;

@WithTrivet
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class ShopTest {
    @Autowired
    private Trivet trivet;

    @Value("${local.server.port}")
    private int port;

    @BeforeAll
    static void storeASettingBeforeTheStart(TrivetCluster cluster) {
        try (Trivet early = Trivet.create(cluster.url("w1"))) {
            early.put("config/shop/shop/owner", "Ann");
        }
    }

    @Test
    void theStartImportsTheSettings(@Autowired Owner owner) {
        assertThat(owner.name()).isEqualTo("Ann");
    }

    /** The second run starts with the default again. */
    @RepeatedTest(2)
    void aDocumentSetsTheGreetingUnlessItIsInvalid(@Autowired ShopSettings settings, @Autowired Changes changes) {
        assertThat(settings.getGreeting()).isEqualTo("Hello");
        trivet.put("config/shop/application.yaml", "shop: {greeting: Welcome}");
        await().atMost(Duration.ofSeconds(30)).until(() -> settings.getGreeting().equals("Welcome"));

        changes.names.clear();
        trivet.put("config/shop/application.yaml", "shop: {greeting: '', motto: Cheap}");
        await().atMost(Duration.ofSeconds(30)).until(() -> changes.names.contains("shop.motto"));
        assertThat(settings.getGreeting()).isEqualTo("Welcome");
    }

    @Test
    void theGreetingChangesWhileTheApplicationRuns() {
        trivet.put("config/shop/shop.greeting", "Welcome");
        await().atMost(Duration.ofSeconds(30)).until(() -> send("GET", "/greeting").equals("200 Welcome"));
    }

    @Test
    void aCustomerMayOrderThreeTimes(@Autowired OrderReport report) throws Exception {
        for (String status : new String[] {"200", "200", "200", "429"}) {
            assertThat(send("POST", "/orders/ann")).startsWith(status);
        }
        assertThat(report.write()).endsWith(": ann ann ann");
        assertThat(send("GET", "/actuator/metrics/trivet.calls?tag=outcome:not_done")).contains("increment");
    }

    @Test
    void theHealthFollowsTheCluster(TrivetCluster cluster) throws Exception {
        assertThat(send("GET", "/actuator/health/trivet")).startsWith("200").contains("UP");
        cluster.pause("w1");
        assertThat(send("GET", "/actuator/health/trivet")).startsWith("503");
    }

    @Test
    void shedLockHasAProvider(@Autowired LockProvider provider) {
        var job = new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(1), Duration.ZERO);
        assertThat(provider.lock(job)).isPresent();
        assertThat(provider.lock(job)).isEmpty();
    }

    private String send(String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @TestConfiguration
    static class Changes {
        final Set<String> names = ConcurrentHashMap.newKeySet();

        @EventListener
        void add(TrivetConfigChangedEvent event) {
            names.addAll(event.names());
        }
    }

    /** Gets its value once, while the application starts. */
    @TestConfiguration
    static class Owner {
        @Value("${shop.owner}")
        private String name;

        String name() {
            return name;
        }
    }
}
