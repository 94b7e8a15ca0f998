package io.trivet.spring;

import io.trivet.api.TrivetException;
import io.trivet.blocking.Trivet;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Reports DOWN if no node answers, or if some keys are unavailable. Spring Boot 4 has moved the health classes. */
record TrivetHealth(String status, Map<String, Object> details) {
    private static final String ENABLED = "management.health.trivet.enabled";

    static TrivetHealth check(Trivet trivet) {
        try {
            Map<String, Object> cluster = trivet.clusterStatus();
            Map<?, ?> progress = (Map<?, ?>) cluster.get("progress");
            return new TrivetHealth(
                    progress.get("unavailable").equals(0) ? "UP" : "DOWN",
                    Map.of("workers", cluster.get("workers"), "partitions", progress));
        } catch (TrivetException failure) {
            return new TrivetHealth("DOWN", Map.of("error", failure.getMessage()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = ENABLED, matchIfMissing = true)
    static final class Boot3 {
        @Bean
        @ConditionalOnMissingBean(name = "trivetHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator trivetHealthIndicator(Trivet trivet) {
            return () -> {
                TrivetHealth health = check(trivet);
                return org.springframework.boot.actuate.health.Health.status(health.status)
                        .withDetails(health.details)
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    @ConditionalOnProperty(name = ENABLED, matchIfMissing = true)
    static final class Boot4 {
        @Bean
        @ConditionalOnMissingBean(name = "trivetHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator trivetHealthIndicator(Trivet trivet) {
            return () -> {
                TrivetHealth health = check(trivet);
                return org.springframework.boot.health.contributor.Health.status(health.status)
                        .withDetails(health.details)
                        .build();
            };
        }
    }
}
