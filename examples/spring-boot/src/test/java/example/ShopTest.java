package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trivet.blocking.Trivet;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;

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
