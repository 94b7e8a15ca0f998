package io.trivet.spring;

import java.beans.PropertyDescriptor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Gives a live bean the values that a restart would give it. It binds and validates a new instance first, and then
 * copies from that instance. So an invalid value never reaches the bean, and a deleted value gives way to the default.
 */
final class BeanRebinder {
    private BeanRebinder() {}

    /** Throws Spring's exception if a value is invalid. */
    static void rebind(ConfigurableApplicationContext context, ConfigurationPropertiesBean bean) {
        var binder = context.getBean(ConfigurationPropertiesBindingPostProcessor.class);
        Object live =
                Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean.getInstance()), bean.getInstance());
        // A second instance of a connection pool, for example, could open connections.
        boolean copiedAll = !(live instanceof AutoCloseable);
        if (copiedAll) {
            Object fresh = new InstanceFactory(context).create(bean.getName());
            binder.postProcessBeforeInitialization(fresh, bean.getName());
            var prefix = ConfigurationPropertyName.of(bean.getAnnotation().prefix());
            // Spring also remembers the names that are gone. A property that it has never bound belongs to other code.
            for (var name : List.copyOf(
                    BoundConfigurationProperties.get(context).getAll().keySet())) {
                copiedAll &= !prefix.isAncestorOf(name) || copy(fresh, live, name, prefix.getNumberOfElements());
            }
        }
        if (!copiedAll) {
            // Spring's binder also reaches setters that have no public getter.
            binder.postProcessBeforeInitialization(live, bean.getName());
        }
    }

    /** Copies the property at this index of the name, and returns whether that was possible. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static boolean copy(Object fresh, Object live, ConfigurationPropertyName name, int index) {
        BeanWrapper target = new BeanWrapperImpl(live);
        String property = properties(live)
                .map(PropertyDescriptor::getName)
                .filter(name.getElement(index, ConfigurationPropertyName.Form.UNIFORM)::equalsIgnoreCase)
                .findFirst()
                .orElse("");
        try {
            Object next = new BeanWrapperImpl(fresh).getPropertyValue(property);
            Object present = target.getPropertyValue(property);
            if (Objects.deepEquals(next, present)) {
                return true;
            }
            boolean writable = target.isWritableProperty(property);
            boolean nested = index + 1 < name.getNumberOfElements() && next != null && present != null;
            if (!writable && present instanceof Map map && next instanceof Map entries) {
                map.putAll(entries);
                map.keySet().retainAll(entries.keySet());
            } else if (!writable && present instanceof Collection collection && next instanceof Collection elements) {
                collection.clear();
                collection.addAll(elements);
            } else if (nested && (!writable || properties(present).anyMatch(each -> each.getWriteMethod() != null))) {
                // A mutable object stays the same object, because other beans may hold it.
                return copy(next, present, name, index + 1);
            } else {
                target.setPropertyValue(property, next);
            }
            return true;
        } catch (BeansException | UnsupportedOperationException inaccessible) {
            return false;
        }
    }

    private static Stream<PropertyDescriptor> properties(Object bean) {
        return Stream.of(new BeanWrapperImpl(bean).getPropertyDescriptors());
    }

    /** Creates and injects an instance as the application does, but runs no init method and creates no proxy. */
    private static final class InstanceFactory extends DefaultListableBeanFactory {
        private static final long serialVersionUID = 1;

        InstanceFactory(ConfigurableApplicationContext context) {
            super(context.getBeanFactory());
            copyConfigurationFrom(context.getBeanFactory());
        }

        Object create(String name) {
            return createBean(name, ((RootBeanDefinition) getMergedBeanDefinition(name)).cloneBeanDefinition(), null);
        }

        @Override
        protected Object initializeBean(String name, Object bean, RootBeanDefinition definition) {
            return bean;
        }
    }
}
