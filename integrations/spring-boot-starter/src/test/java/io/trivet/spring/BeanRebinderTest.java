package io.trivet.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindException;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

class BeanRebinderTest {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final MutablePropertySources sources = context.getEnvironment().getPropertySources();
    private Shop shop;

    @BeforeEach
    void start() {
        sources.addFirst(new MapPropertySource("live", Map.of("shop.rate-limit", "7")));
        context.register(Application.class);
        context.refresh();
        shop = context.getBean(Shop.class);
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private void change(Map<String, Object> properties) {
        sources.replace("live", new MapPropertySource("live", properties));
        ConfigurationPropertiesBean.getAll(context).values().forEach(bean -> BeanRebinder.rebind(context, bean));
    }

    @Test
    void anInvalidValueChangesNothingUntilItIsCorrected() {
        for (String invalid : List.of("0", "many")) {
            assertThrows(
                    ConfigurationPropertiesBindException.class,
                    () -> change(Map.of("shop.admins", "ann", "shop.rate-limit", invalid)));
            assertEquals(7, shop.getRateLimit());
            assertNull(shop.getAdmins());
        }
        change(Map.of("shop.admins", "ann", "shop.rateLimit", "1"));
        assertEquals(1, shop.getRateLimit());
        assertEquals(List.of("ann"), shop.getAdmins());
    }

    @Test
    void aDeletedValueGivesWayToTheDefault() {
        Mail mail = shop.getMail();
        change(Map.of(
                "shop.admins[0]", "ann",
                "shop.tags", "new",
                "shop.prices.fig", "2",
                "shop.prices.plum", "3",
                "shop.mail.host", "smtp",
                "shop.hours.from", "8",
                "shop.hours.to", "18"));
        assertEquals("3 [ann] [new] {fig=2, plum=3} smtp Hours[from=8, to=18]", shop.describe());
        change(Map.of("shop.hours.from", "8"));
        assertEquals("3 null [old] {plum=1} localhost Hours[from=8, to=0]", shop.describe());
        change(Map.of());
        assertEquals("3 null [old] {plum=1} localhost null", shop.describe());
        assertSame(mail, shop.getMail());
    }

    @Test
    void aListThatSomebodyReadsDoesNotChange() {
        change(Map.of("shop.admins", "ann,bob"));
        List<String> read = shop.getAdmins();
        change(Map.of("shop.admins", "eve"));
        assertEquals(List.of("ann", "bob"), read);
        assertEquals(List.of("eve"), shop.getAdmins());
    }

    @Test
    void otherSourcesKeepTheirPriority() {
        sources.addFirst(new MapPropertySource("higher", Map.of("shop.admins", "root")));
        sources.addLast(new MapPropertySource("lower", Map.of("shop.rate-limit", "5", "shop.mail.host", "${relay}")));
        change(Map.of("shop.admins", "ann", "relay", "smtp"));
        assertEquals("5 [root] [old] {plum=1} smtp null", shop.describe());
    }

    @Test
    void leavesAloneWhatOtherCodeHasSet() {
        shop.getMail().setHost("chosen");
        change(Map.of("shop.rate-limit", "2"));
        assertEquals("chosen", shop.getMail().getHost());
        assertEquals(List.of("pool", "init"), context.getBean(Application.class).effects);
    }

    @Test
    void reachesSettersWithoutAGetterAndBeansThatHoldResources() {
        change(Map.of("shop.mail.password", "secret", "pool.host", "db"));
        assertEquals("secret", shop.getMail().password);
        assertEquals("db", context.getBean(Pool.class).getHost());
    }

    @Configuration
    @EnableConfigurationProperties
    static class Application {
        final List<String> effects = new ArrayList<>();

        /** Spring puts such a proxy around a validated bean. */
        @Bean
        static BeanNameAutoProxyCreator proxies() {
            BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
            creator.setBeanNames("shop");
            creator.setProxyTargetClass(true);
            return creator;
        }

        @Bean
        @ConfigurationProperties("pool")
        Pool pool() {
            effects.add("pool");
            return new Pool();
        }

        @Bean
        @ConfigurationProperties("shop")
        Shop shop(Pool injected) {
            Shop shop = new Shop(effects);
            shop.setRateLimit(3);
            return shop;
        }
    }

    record Hours(int from, int to) {}

    static class Mail {
        private String host = "localhost";
        private String password;

        public String getHost() {
            return host;
        }

        public void setHost(String host) {
            this.host = host;
        }

        void setPassword(String password) {
            this.password = password;
        }
    }

    static class Pool extends Mail implements AutoCloseable {
        @Override
        public void close() {}
    }

    static class Shop implements Validator, InitializingBean {
        private final List<String> effects;
        private final List<String> tags = new ArrayList<>(List.of("old"));
        private final Map<String, Integer> prices = new TreeMap<>(Map.of("plum", 1));
        private Mail mail = new Mail();
        private int rateLimit;
        private List<String> admins;
        private Hours hours;

        Shop(List<String> effects) {
            this.effects = effects;
        }

        public String describe() {
            return "%s %s %s %s %s %s".formatted(rateLimit, admins, tags, prices, mail.host, hours);
        }

        @Override
        public void afterPropertiesSet() {
            effects.add("init");
        }

        @Override
        public boolean supports(Class<?> type) {
            return Shop.class.isAssignableFrom(type);
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (getRateLimit() < 1) {
                errors.reject("rate-limit");
            }
        }

        public List<String> getTags() {
            return tags;
        }

        public Map<String, Integer> getPrices() {
            return prices;
        }

        public Mail getMail() {
            return mail;
        }

        public void setMail(Mail mail) {
            this.mail = mail;
        }

        public int getRateLimit() {
            return rateLimit;
        }

        public void setRateLimit(int rateLimit) {
            this.rateLimit = rateLimit;
        }

        public List<String> getAdmins() {
            return admins;
        }

        public void setAdmins(List<String> admins) {
            this.admins = admins;
        }

        public Hours getHours() {
            return hours;
        }

        public void setHours(Hours hours) {
            this.hours = hours;
        }
    }
}
