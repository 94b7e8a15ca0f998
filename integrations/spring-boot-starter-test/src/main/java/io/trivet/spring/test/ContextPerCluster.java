package io.trivet.spring.test;

import io.trivet.junit5.WithTrivet;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Keeps Spring from reusing an application for a test class that has another cluster, or none. The application gets its
 * URLs from the system property that the test kit sets, because a customizer runs too late for imported properties.
 */
public final class ContextPerCluster implements ContextCustomizerFactory {
    /** Spring calls this constructor. */
    public ContextPerCluster() {}

    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        WithTrivet cluster = TestContextAnnotationUtils.findMergedAnnotation(testClass, WithTrivet.class);
        return cluster == null ? null : new CacheKey(cluster);
    }

    private record CacheKey(WithTrivet cluster) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            // Only the equality of this object matters.
        }
    }
}
