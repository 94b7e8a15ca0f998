package io.trivet.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.trivet.blocking.CallObserver;
import io.trivet.blocking.JsonCodec;
import io.trivet.blocking.Trivet;
import io.trivet.shedlock.TrivetLockProvider;
import java.util.List;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Creates the client and the beans that use it. A bean of your own replaces the client, the codec or the provider. */
@AutoConfiguration
@ConditionalOnProperty(name = ConfigImport.ENABLED, matchIfMissing = true)
@EnableConfigurationProperties(TrivetProperties.class)
@Import({
    ApplicationJson.Jackson3.class,
    ApplicationJson.Jackson2.class,
    TrivetHealth.Boot3.class,
    TrivetHealth.Boot4.class
})
public final class TrivetAutoConfiguration {
    TrivetAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Trivet trivet(TrivetProperties properties, ObjectProvider<JsonCodec> json, ObjectProvider<CallObserver> observers) {
        List<CallObserver> all = observers.orderedStream().toList();
        return properties.connect(builder -> {
            json.ifAvailable(builder::json);
            builder.observer((operation, outcome, time) -> all.forEach(each -> each.onCall(operation, outcome, time)));
        });
    }

    @Bean
    @ConditionalOnMissingBean
    LockProvider trivetLockProvider(Trivet trivet, TrivetProperties properties) {
        return new TrivetLockProvider(trivet, properties.shedlockPrefix());
    }

    @Bean
    ConfigRefresher trivetConfigRefresher(Trivet trivet, ConfigurableApplicationContext context) {
        return new ConfigRefresher(trivet, context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static final class WithMicrometer {
        @Bean
        CallTimers trivetCallTimers() {
            return new CallTimers();
        }
    }
}
