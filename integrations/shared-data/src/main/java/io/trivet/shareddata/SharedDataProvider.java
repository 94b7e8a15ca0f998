package io.trivet.shareddata;

import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.core.spi.cluster.ClusterManager;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Wraps the application's cluster manager if the system property {@code trivet.sharedData} is true. Vert.x finds this
 * class as a service.
 */
public final class SharedDataProvider implements VertxServiceProvider {
    private static final String PROPERTY = "trivet.sharedData";

    /** Only Vert.x calls this constructor. */
    public SharedDataProvider() {}

    @Override
    public void init(VertxBootstrap bootstrap) {
        if (!flag(PROPERTY) || bootstrap.clusterManager() instanceof TrivetClusterManager) {
            return;
        }
        // Without a manager, Vert.x itself refuses to start a cluster.
        Optional.ofNullable(bootstrap.clusterManager())
                .or(SharedDataProvider::findManager)
                .ifPresent(own -> bootstrap.clusterManager(new TrivetClusterManager(own, clientOptions(), options())));
    }

    /** The application's manager has not registered yet if it comes later on the class path. */
    private static Optional<ClusterManager> findManager() {
        return Stream.of(Thread.currentThread().getContextClassLoader(), Vertx.class.getClassLoader())
                .flatMap(loader -> ServiceLoader.load(VertxServiceProvider.class, loader).stream())
                .filter(provider -> ClusterManager.class.isAssignableFrom(provider.type()))
                .findFirst()
                .map(provider -> (ClusterManager) provider.get());
    }

    private static TrivetClientOptions clientOptions() {
        String urls = System.getProperty(PROPERTY + ".url", variable("TRIVET_URL"));
        if (urls == null) {
            throw new IllegalArgumentException(
                    "The property '" + PROPERTY + "' needs TRIVET_URL. Set it to a URL such as http://localhost:8000.");
        }
        return new TrivetClientOptions()
                .setAddresses(List.of(urls.strip().split("\\s*,\\s*")))
                .setLoadBalancer(flag(PROPERTY + ".loadBalancer"))
                .setToken(variable("TRIVET_TOKEN"))
                .setTokenFile(variable("TRIVET_TOKEN") == null ? variable("TRIVET_TOKEN_FILE") : null)
                .setCaPath(variable("TRIVET_CACERT"))
                .setCertPath(variable("TRIVET_CERT"))
                .setKeyPath(variable("TRIVET_KEY"));
    }

    private static SharedDataOptions options() {
        SharedDataOptions options = new SharedDataOptions();
        String seconds = System.getProperty(PROPERTY + ".leaseSeconds");
        if (seconds != null) {
            if (!seconds.matches("\\d{1,9}")) {
                throw new IllegalArgumentException("The property '" + PROPERTY + ".leaseSeconds' must be a number.");
            }
            options.setLease(Duration.ofSeconds(Long.parseLong(seconds)));
        }
        return options.setPrefix(System.getProperty(PROPERTY + ".prefix", options.getPrefix()))
                .setAllowedClasses(System.getProperty(PROPERTY + ".allowedClasses", ""));
    }

    /** A misspelt value must not silently leave the data with the application's manager. */
    private static boolean flag(String property) {
        return switch (System.getProperty(property, "false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("The property '" + property + "' must be true or false.");
        };
    }

    private static String variable(String name) {
        String value = System.getenv(name);
        return value == null || value.isEmpty() ? null : value;
    }
}
