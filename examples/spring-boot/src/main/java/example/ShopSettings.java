package example;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** The key config/shop/shop.greeting sets the greeting, also while the application runs. */
@ConfigurationProperties("shop")
public class ShopSettings {
    private volatile String greeting = "Hello";

    public String getGreeting() {
        return greeting;
    }

    public void setGreeting(String greeting) {
        this.greeting = greeting;
    }
}
