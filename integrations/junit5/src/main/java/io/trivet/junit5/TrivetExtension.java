package io.trivet.junit5;

import io.trivet.client.TrivetClient;
import java.util.Optional;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives tests a real Trivet cluster. Declare a parameter of the type {@link TrivetClient} or {@link TrivetCluster} in a
 * test, a lifecycle method or a constructor.
 *
 * <p>The cluster is a single worker, unless {@link WithTrivet} asks for more. Test classes that ask for the same
 * cluster share it. After each test, the extension heals the cluster, closes the test's client and deletes all keys.
 *
 * <p>While a test class runs, the system property {@code trivet.url} has the URLs of its cluster. Spring Boot reads it.
 */
public final class TrivetExtension
        implements TestInstancePreConstructCallback,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {
    private static final String URL_PROPERTY = "trivet.url";
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(TrivetExtension.class);

    /** JUnit calls this constructor. */
    public TrivetExtension() {}

    /** With one instance for all tests, Spring starts its application before {@link #beforeAll}. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        if (context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS))) {
            beforeAll(context);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        System.setProperty(
                URL_PROPERTY, String.join(",", scope(context).lease.cluster().urls()));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        Scope scope = scope(context);
        scope.endTurn = scope.lease.awaitTurn();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        end(context, !annotation(context).map(WithTrivet::keepData).orElse(false));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.clearProperty(URL_PROPERTY);
        end(context, false);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        // The tests of a Spring application have no Vert.x client on their class path.
        return type == TrivetCluster.class || type.getName().equals("io.trivet.client.TrivetClient");
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Scope scope = scope(context);
        return parameter.getParameter().getType() == TrivetCluster.class ? scope.lease.cluster() : scope.client();
    }

    /** A store also returns the values of enclosing contexts, so a test finds the scope of its class. */
    private static Scope scope(ExtensionContext context) {
        Scope nearest = context.getStore(NAMESPACE).get(Scope.class, Scope.class);
        if (nearest != null && nearest.contextId.equals(context.getUniqueId())) {
            return nearest;
        }
        boolean ownsLease = nearest == null || AnnotationSupport.isAnnotated(context.getElement(), WithTrivet.class);
        Scope scope = new Scope(
                context.getUniqueId(), ownsLease ? new ClusterLease(options(context)) : nearest.lease, ownsLease);
        context.getStore(NAMESPACE).put(Scope.class, scope);
        return scope;
    }

    private static void end(ExtensionContext context, boolean clear) {
        Optional.ofNullable(context.getStore(NAMESPACE).remove(Scope.class, Scope.class))
                .ifPresent(scope -> scope.end(context.getTestMethod().isPresent(), clear));
    }

    private static Optional<WithTrivet> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), WithTrivet.class)
                .or(() -> context.getParent().flatMap(TrivetExtension::annotation));
    }

    private static TrivetClusterOptions options(ExtensionContext context) {
        TrivetClusterOptions options = new TrivetClusterOptions();
        annotation(context).ifPresent(wanted -> {
            options.setWorkers(wanted.workers()).setControllers(wanted.controllers());
            for (String setting : wanted.settings()) {
                String[] parts = setting.split("=", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException("Write the setting '" + setting + "' as NAME=value.");
                }
                options.putSetting(parts[0], parts[1]);
            }
        });
        return options;
    }

    /** The resources of one test or test class. */
    private static final class Scope {
        private final String contextId;
        private final ClusterLease lease;
        private final boolean ownsLease;
        private Runnable endTurn = () -> {};
        private TrivetClient client;

        Scope(String contextId, ClusterLease lease, boolean ownsLease) {
            this.contextId = contextId;
            this.lease = lease;
            this.ownsLease = ownsLease;
        }

        synchronized TrivetClient client() {
            if (client == null) {
                client = lease.cluster().newClient();
            }
            return client;
        }

        /** Heals first, so that the client can release its locks. Clears last, when the client can no longer write. */
        synchronized void end(boolean isTest, boolean clear) {
            try {
                lease.restore(cluster -> {
                    if (isTest || ownsLease) {
                        cluster.heal();
                    }
                    if (client != null) {
                        TrivetCluster.awaitClosed(client.close());
                    }
                    if (clear || ownsLease) {
                        cluster.clear();
                    }
                });
            } finally {
                endTurn.run();
                if (ownsLease) {
                    lease.close();
                }
            }
        }
    }
}
