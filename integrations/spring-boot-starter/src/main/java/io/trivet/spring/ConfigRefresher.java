package io.trivet.spring;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.ViewOptions;
import io.trivet.blocking.BlockingView;
import io.trivet.blocking.Trivet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Follows the imported prefixes. A change replaces the property source, binds the affected beans, and sends an event.
 */
final class ConfigRefresher implements SmartLifecycle {
    private static final Log LOG = LogFactory.getLog(ConfigRefresher.class);
    private static final long RETRY_SECONDS = 5;
    private static final long CHECK_MILLIS = 50;
    private static final int MAX_CHECKS = 200;

    private final Trivet trivet;
    private final ConfigurableApplicationContext context;
    private final MutablePropertySources sources;
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private volatile ScheduledExecutorService followers;

    ConfigRefresher(Trivet trivet, ConfigurableApplicationContext context) {
        this.trivet = trivet;
        this.context = context;
        this.sources = context.getEnvironment().getPropertySources();
    }

    @Override
    public void start() {
        List<PrefixPropertySource> imports = imports();
        CustomizableThreadFactory threads = new CustomizableThreadFactory("trivet-config-");
        threads.setDaemon(true);
        followers = Executors.newScheduledThreadPool(imports.size(), threads);
        // A view reconnects by itself. The repetition covers a cluster that is down at the start, and a refused token.
        imports.forEach(imported ->
                followers.scheduleWithFixedDelay(() -> follow(imported), 0, RETRY_SECONDS, TimeUnit.SECONDS));
    }

    private List<PrefixPropertySource> imports() {
        return sources.stream()
                .filter(PrefixPropertySource.class::isInstance)
                .map(PrefixPropertySource.class::cast)
                .toList();
    }

    /** Waits until the beans have the values that Trivet has now. The test kit calls this method by its name. */
    synchronized void awaitCurrent() throws InterruptedException {
        try {
            for (int check = 0; check < MAX_CHECKS && !imports().stream().allMatch(this::isCurrent); check++) {
                wait(CHECK_MILLIS);
            }
        } catch (TrivetException failure) {
            LOG.warn("Cannot check whether the imported properties are current. " + failure.getMessage());
        }
    }

    private boolean isCurrent(PrefixPropertySource source) {
        return source.next(trivet.list(source.prefix()), malformed -> {})
                .differenceFrom(source)
                .isEmpty();
    }

    private void follow(PrefixPropertySource imported) {
        try (BlockingView view = ConfigImport.preferSnapshot(
                LOG, false, snapshots -> trivet.view(imported.prefix(), new ViewOptions().setSnapshots(snapshots)))) {
            failing.remove(imported.getName());
            refresh(imported, view);
            view.onChange((key, state) -> {
                Object present = sources.get(imported.getName()).getProperty(imported.nameOf(key));
                if (!Objects.equals(present, view.get(key).map(KeyValue::text).orElse(null))) {
                    refresh(imported, view);
                }
            });
            view.ended().get();
        } catch (TrivetException | ExecutionException failure) {
            if (isRunning() && failing.add(imported.getName())) {
                LOG.warn("Changes of " + imported.getName() + " do not arrive at present. " + failure.getMessage());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void refresh(PrefixPropertySource imported, BlockingView view) {
        PrefixPropertySource present = (PrefixPropertySource) sources.get(imported.getName());
        PrefixPropertySource next = present.next(view.asMap().values(), LOG::error);
        Set<String> changed = next.differenceFrom(present);
        if (changed.isEmpty() || !isRunning()) {
            return;
        }
        sources.replace(next.getName(), next);
        LOG.info("These properties have changed in " + next.getName() + ": " + changed);
        try {
            ConfigurationPropertiesBean.getAll(context).values().stream()
                    .filter(bean -> bean.asBindTarget().getBindMethod() != BindMethod.VALUE_OBJECT)
                    .filter(bean -> isAffected(bean, changed))
                    .forEach(this::rebind);
            context.publishEvent(new TrivetConfigChangedEvent(changed));
        } catch (RuntimeException failure) {
            LOG.error("The application has failed to handle a change of its properties.", failure);
        }
    }

    private static boolean isAffected(ConfigurationPropertiesBean bean, Set<String> changed) {
        ConfigurationPropertyName prefix =
                ConfigurationPropertyName.of(bean.getAnnotation().prefix());
        return changed.stream().anyMatch(name -> prefix.isAncestorOf(ConfigurationPropertyName.adapt(name, '.')));
    }

    private void rebind(ConfigurationPropertiesBean bean) {
        try {
            BeanRebinder.rebind(context, bean);
        } catch (RuntimeException invalid) {
            LOG.error(
                    "A new value does not fit the bean '" + bean.getName() + "'. Correct the key in Trivet.", invalid);
        }
    }

    @Override
    public void stop() {
        followers.shutdownNow();
    }

    @Override
    public boolean isRunning() {
        return followers != null && !followers.isShutdown();
    }
}
