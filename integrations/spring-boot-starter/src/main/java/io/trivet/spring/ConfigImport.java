package io.trivet.spring;

import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.TrivetException;
import io.trivet.blocking.Trivet;
import java.util.List;
import java.util.function.Function;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLogFactory;

/**
 * Loads {@code spring.config.import=trivet:config/shop/} at the start. {@link ConfigRefresher} then keeps it current.
 */
final class ConfigImport
        implements ConfigDataLocationResolver<ConfigImport.PrefixResource>,
                ConfigDataLoader<ConfigImport.PrefixResource> {
    static final String SCHEME = "trivet:";
    static final String ENABLED = "trivet.enabled";

    private final Log log;

    /** Spring passes a log that waits until logging is configured. */
    ConfigImport(DeferredLogFactory logs) {
        this.log = logs.getLog(ConfigImport.class);
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(SCHEME);
    }

    @Override
    public List<PrefixResource> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        String prefix = location.getNonPrefixedValue(SCHEME);
        if (!prefix.endsWith("/")) {
            throw new StartFailure(
                    "The import '" + location + "' lacks its final slash.", "Add it, as in trivet:config/shop/.", null);
        }
        Binder binder = context.getBinder();
        // Spring demands a resource even if Trivet is disabled. The rule is that of @ConditionalOnProperty.
        boolean disabled =
                "false".equalsIgnoreCase(binder.bind(ENABLED, String.class).orElse(null));
        return List.of(new PrefixResource(
                prefix,
                location.isOptional(),
                disabled ? null : binder.bindOrCreate("trivet", TrivetProperties.class)));
    }

    /** Uses a client of its own, because the application's beans do not exist yet. */
    @Override
    public ConfigData load(ConfigDataLoaderContext context, PrefixResource resource) {
        if (resource.properties == null) {
            return ConfigData.EMPTY;
        }
        PrefixPropertySource source = new PrefixPropertySource(resource.prefix);
        try (Trivet trivet = resource.properties.connect(builder -> {})) {
            Iterable<KeyValue> entries = preferSnapshot(
                    log,
                    true,
                    snapshot -> snapshot
                            ? trivet.page(resource.prefix, new ListOptions().setSnapshot(true))
                                    .entries()
                            : trivet.list(resource.prefix));
            source = source.next(entries, malformed -> {
                if (!resource.optional) {
                    throw new StartFailure(malformed, "To start without it, import optional:" + resource + ".", null);
                }
                log.error(malformed);
            });
            log.info("Imported " + source.getSource().size() + " properties from " + resource + ".");
        } catch (TrivetException failure) {
            String message =
                    "Cannot import " + resource + " from " + resource.properties.url() + ". " + failure.getMessage();
            if (!resource.optional) {
                throw new StartFailure(
                        message, "Check trivet.url, or import optional:" + resource + " instead.", failure);
            }
            log.warn(message + " The application gets these properties as soon as Trivet answers.");
        }
        return new ConfigData(List.of(source));
    }

    /** The cluster refuses a snapshot of very many keys. */
    static <T> T preferSnapshot(Log log, boolean atStart, Function<Boolean, T> read) {
        try {
            return read.apply(true);
        } catch (TrivetException failure) {
            if (!ListOptions.isSnapshotRefusal(failure) && !(atStart && failure.status() == 503)) {
                throw failure;
            }
            log.warn("The properties of one transaction may arrive separately. " + failure.getMessage());
            return read.apply(false);
        }
    }

    /** Spring imports equal resources only once. The properties are null if Trivet is disabled. */
    static final class PrefixResource extends ConfigDataResource {
        private final String prefix;
        private final boolean optional;
        private final TrivetProperties properties;

        PrefixResource(String prefix, boolean optional, TrivetProperties properties) {
            this.prefix = prefix;
            this.optional = optional;
            this.properties = properties;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof PrefixResource that && prefix.equals(that.prefix);
        }

        @Override
        public int hashCode() {
            return prefix.hashCode();
        }

        @Override
        public String toString() {
            return SCHEME + prefix;
        }
    }
}
