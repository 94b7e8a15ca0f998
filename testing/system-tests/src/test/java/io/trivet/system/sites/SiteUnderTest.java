package io.trivet.system.sites;

import io.trivet.api.CausalSession;
import io.trivet.api.ReadOptions;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.backup.ShellRun;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.support.PrefixPages;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A secured local cluster that plays one site. The sites exchange their tokens and authorities in one directory. */
public final class SiteUnderTest implements AutoCloseable {
    private final String name;
    private final Path exchange;
    private final LocalTestCluster cluster;
    private String token;
    private TrivetClient client;

    /** @param faultTolerant whether the site has two controllers and three workers, instead of one of each */
    public SiteUnderTest(String name, Path exchange, boolean faultTolerant) throws IOException {
        this(name, exchange, faultTolerant ? new LocalTestCluster(2, 3) : new LocalTestCluster(1, 1));
    }

    public SiteUnderTest(String name, Path exchange, LocalTestCluster cluster) {
        this.name = name;
        this.exchange = exchange;
        this.cluster = cluster;
    }

    public void start(Vertx vertx) throws IOException {
        start(vertx, List.of("--consul"));
    }

    public void start(Vertx vertx, List<String> options) throws IOException {
        JsonObject settings = new JsonObject();
        JsonObject links = JsonObject.of("SITE_TOKEN_DIR", exchange.toString(), "SITE_CA", exchange + "/ca.crt");
        // Different numbers of partitions reveal a cursor that is used at the wrong site.
        links.put("PARTITIONS", name.equals("eu") ? 16 : 24);
        cluster.controllers().forEach(node -> settings.put(node.name(), links));
        cluster.workers().forEach(node -> settings.put(node.name(), JsonObject.of("PURGE_AFTER", "1s")));
        if (cluster.controllers().isEmpty()) {
            // All nodes have both roles, also those that join later.
            settings.mergeIn(links).put("PURGE_AFTER", "1s");
        }
        LocalCliDriver.addSettings(cluster.data(), settings);
        cluster.start(TlsMode.ALL, options.toArray(String[]::new));
        token = Files.readString(cluster.data().resolve("token")).strip();
        run("cat $TRIVET_CACERT >>ca.crt; trivet users add other --role site --yes --file %s/users.json >%s"
                        .formatted(cluster.data(), name))
                .exits(0);
        client = TrivetClient.create(vertx, security().setAddresses(urls()).setTimeout(Duration.ofSeconds(30)));
    }

    /** Returns client options that lack only the addresses. */
    public TrivetClientOptions security() {
        return new TrivetClientOptions().setCaPath(authority()).setToken(token);
    }

    public HttpAccess access() {
        return HttpAccess.of(Optional.of(Path.of(authority())), Optional.of(token));
    }

    /** Lets both sites share {@code shared/} without a home, and {@code home/} with one. */
    public void linkWith(SiteUnderTest other, String home) {
        // Whether a link counts as up depends on the speed of the machine.
        applyPlan(other, SiteUnderTest::urls, home, "up|catching-up");
    }

    /** Keeps the plan, but gives both sites an address at which nobody answers. */
    public void cutLinkWith(SiteUnderTest other, String home) {
        applyPlan(other, site -> List.of("https://127.0.0.1:1"), home, "down");
    }

    /** Makes this the only site of the plan, and the home. */
    public void removeOtherSite() {
        client.admin()
                .applySitePlan(plan(JsonObject.of(name, urls()), name), name, false)
                .await();
    }

    private static JsonObject plan(JsonObject sites, String home) {
        return JsonObject.of(
                "sites",
                sites,
                "prefixes",
                JsonObject.of("shared/", JsonObject.of(), "home/", JsonObject.of("home", home)));
    }

    private void applyPlan(SiteUnderTest other, Function<SiteUnderTest, List<String>> urls, String home, String state) {
        JsonObject plan = plan(JsonObject.of(name, urls.apply(this), other.name, urls.apply(other)), home);
        List<SiteUnderTest> both = List.of(this, other);
        both.forEach(site ->
                site.client.admin().applySitePlan(plan, site.name, false).await());
        both.forEach(site -> site.awaitLink(state));
    }

    /** Waits until this site has everything that the other one has now. A session's token covers all of that. */
    public void catchUpWith(SiteUnderTest other) {
        ReadOptions inSession =
                new ReadOptions().setSession(new CausalSession()).setTimeout(Duration.ofSeconds(90));
        other.client.get("shared/any", inSession).await();
        client.get("shared/any", inSession).await();
    }

    public void catchUpBothWays(SiteUnderTest other) {
        other.catchUpWith(this);
        catchUpWith(other);
    }

    /** Runs a script in which {@code trivet} talks to this site. */
    public ShellRun run(String script) throws IOException {
        return new ShellRun(
                script,
                exchange,
                Map.of("TRIVET_URL", urls().get(0), "TRIVET_CACERT", authority(), "TRIVET_TOKEN", token));
    }

    private String authority() {
        return cluster.data().resolve("certs/ca.crt").toString();
    }

    public List<String> urls() {
        return cluster.nodes().stream()
                .map(node -> "https://127.0.0.1:" + node.port())
                .toList();
    }

    /** @param state a regular expression */
    public void awaitLink(String state) {
        TimedWait.until("waiting for the link of " + name + " to be " + state, Duration.ofSeconds(90), () -> {
            JsonObject status = client.admin()
                    .sites()
                    .otherwise(cause -> JsonObject.of("state", cause.getMessage()))
                    .await();
            boolean reached = status.getString("state").equals("active")
                    && status.getJsonArray("links")
                            .getJsonObject(0)
                            .getString("state")
                            .matches(state);
            return reached ? Optional.empty() : Optional.of(status.encode());
        });
    }

    public Map<String, String> values(String prefix) {
        Map<String, String> values = new TreeMap<>();
        PrefixPages.forEach(client, prefix, entry -> values.put(entry.key(), entry.text()));
        return values;
    }

    public String name() {
        return name;
    }

    public TrivetClient client() {
        return client;
    }

    public LocalTestCluster cluster() {
        return cluster;
    }

    @Override
    public void close() {
        Optional.ofNullable(client).ifPresent(TrivetClient::close);
        cluster.close();
    }
}
