package io.trivet.doctor;

import io.micrometer.core.instrument.Meter;
import io.trivet.auth.StoredToken;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.settings.Configuration;
import io.trivet.telemetry.Metrics;
import io.trivet.tls.ReloadingTls;
import io.trivet.transport.message.NodeInventory;
import io.trivet.transport.message.NodeInventory.Reading;
import io.trivet.transport.message.NodeInventory.Shared;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes this node's {@link NodeInventory} from memory. It reads the same gauges as the alerts. */
public final class InventorySource {
    static final String CERTIFICATE = "certificate.expiry.timestamp.seconds";
    static final String TOKEN = "token.expiry.timestamp.seconds";
    static final String BACKUP = "backup.last.success.timestamp.seconds";
    static final String DISK_FREE = "disk.free.bytes";
    static final String DISK_SIZE = "disk.size.bytes";
    static final String CRASHES = "postgres.recent.crashes";
    static final String BUFFERS = "store.buffers.bytes";
    static final String DATA_SIZE = "store.size.bytes";
    static final String ALLOW_DATA_LOSS = "POSTGRES_ALLOW_DATA_LOSS";
    static final String SPLIT = "cluster.hazelcast.split.seconds";
    /** TOKEN is left out, because each container makes up its own. */
    private static final Set<String> SHARED_SETTINGS = Set.of(
            "EVICT_AFTER",
            "REPLACE_AFTER",
            "REPLICAS",
            "LEADER_ZONES",
            "OIDC_ISSUER",
            "OIDC_AUDIENCE",
            "OIDC_OTHER_PROVIDERS",
            ALLOW_DATA_LOSS);

    private final Metrics metrics;
    private final LimitRegistry limits;
    private final List<Shared> settings;
    private final Supplier<String> usersFileHash;
    private volatile Optional<ReloadingTls> clusterTls = Optional.empty();

    public InventorySource(
            Metrics metrics, LimitRegistry limits, List<Shared> settings, Supplier<String> usersFileHash) {
        this.metrics = metrics;
        this.limits = limits;
        this.settings = settings;
        this.usersFileHash = usersFileHash;
    }

    /** The fingerprints come from the parsed values, so that {@code 60s} equals {@code 1m}. */
    public static List<Shared> sharedSettings(Configuration configuration) {
        Map<String, String> written = configuration.explicitValues();
        return configuration
                .settings()
                .filter(setting -> SHARED_SETTINGS.contains(setting.name()))
                .map(setting -> {
                    String fallback = setting.defaultText().orElse("unset");
                    String shown = setting.secret() ? "" : written.getOrDefault(setting.name(), fallback);
                    return new Shared(setting.name(), fingerprint(configuration.get(setting)), shown);
                })
                .toList();
    }

    public void includeAuthorities(ReloadingTls tls) {
        clusterTls = Optional.of(tls);
    }

    /** @param withTokens false for another node, which has the same tokens; there may be thousands */
    NodeInventory take(long uptimeMillis, boolean withTokens, Map<String, Long> groupRowPercents) {
        List<Reading> readings = Stream.of(
                        CERTIFICATE, TOKEN, BACKUP, DISK_FREE, DISK_SIZE, CRASHES, BUFFERS, DATA_SIZE, SPLIT)
                .filter(name -> withTokens || !name.equals(TOKEN))
                .flatMap(name -> metrics.findGauges(name).stream()
                        .filter(gauge -> !Double.isNaN(gauge.value()))
                        .map(gauge -> new Reading(name, subject(name, gauge.getId()), (long) gauge.value())))
                .collect(Collectors.toCollection(ArrayList::new));
        groupRowPercents.forEach((group, percent) -> readings.add(new Reading(GroupCheck.ROWS, group, percent)));
        LimitCheck.readingsOf(limits).forEach(readings::add);
        List<Shared> shared = new ArrayList<>(settings);
        shared.add(new Shared("The content of USERS_FILE", fingerprint(usersFileHash.get()), ""));
        clusterTls
                .map(tls -> tls.current().authorities().stream()
                        .map(authority -> Arrays.toString(authority.getSignature()))
                        .sorted()
                        .toList())
                .ifPresent(all -> shared.add(new Shared("The ca.crt in CLUSTER_CERTS", fingerprint(all), "")));
        return new NodeInventory(uptimeMillis, readings, shared);
    }

    private static String subject(String gauge, Meter.Id id) {
        return switch (gauge) {
            case CERTIFICATE -> id.getTag("kind") + " certificate in " + id.getTag("setting");
            case TOKEN -> "token " + id.getTag("token_id") + " of the user " + id.getTag("user");
            default -> "";
        };
    }

    private static String fingerprint(Object value) {
        return HexFormat.of().formatHex(StoredToken.hash(value.toString()).array(), 0, 4);
    }
}
