package io.trivet.operator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.trivet.operator.manifest.ClusterSecrets;
import io.trivet.operator.manifest.DesiredCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The image's command "operator". */
@Command(name = "operator", description = "Runs the Trivet clusters that TrivetCluster resources describe.")
public final class OperatorCommand implements Runnable {
    private static final int HEALTH_PORT = 8080;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "Watches only this namespace. You can repeat this option.")
    private Set<String> namespaces = new HashSet<>();

    @Option(names = "--lease", paramLabel = "NAME", description = "The Lease that chooses the one active operator.")
    private String lease = "trivet-operator";

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Shows this help.")
    private boolean help;

    @Spec
    private CommandSpec command;

    public static void main(String[] args) {
        int code = new CommandLine(new OperatorCommand()).execute(args);
        if (code != 0) {
            System.exit(code);
        }
    }

    /** Returns once the operator runs on its own threads. */
    @Override
    public void run() {
        // A restarted worker has a new address.
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(1)));
        Operator operator = new Operator(settings -> settings.withKubernetesClient(newClient())
                .withConcurrentReconciliationThreads(8)
                .withUseSSAToPatchPrimaryResource(false)
                .withLeaderElectionConfiguration(LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(lease)
                        .build()));
        operator.register(new ClusterReconciler(vertx), controller -> {
            // This also restarts a cluster's runs after all retries of a failed run.
            controller.withReconciliationMaxInterval(ClusterReconciler.WHILE_IDLE);
            if (!namespaces.isEmpty()) {
                controller.settingNamespaces(namespaces);
            }
        });
        operator.start();
        vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(operator.getRuntimeInfo().allEventSourcesAreHealthy() ? 200 : 503)
                        .end())
                .listen(HEALTH_PORT)
                .await();
    }

    static KubernetesClient newClient() {
        // The next run repeats a failed request, on the basis of newer facts.
        Config config = new ConfigBuilder().withRequestRetryBackoffLimit(1).build();
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(new SpecSizeLimit())
                .build();
    }

    @Command(name = "secrets", description = "Prints new Secrets for the plain manifests, which need no operator.")
    void printSecrets(@Parameters(paramLabel = "CLUSTER", description = "The name of the cluster.") String name) {
        String namespace = Objects.requireNonNullElse(Config.autoConfigure(null).getNamespace(), "default");
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        spec.putObject("http").put("tls", true);
        spec.putObject("postgres").putObject("sidecar");
        PrintWriter out = command.commandLine().getOut();
        new ClusterSecrets(new DesiredCluster(name, namespace, spec), secret -> Map.of(), Instant.now())
                .changed()
                .forEach(secret -> out.print(new KubernetesSerialization().asYaml(secret)));
        out.flush();
    }
}
