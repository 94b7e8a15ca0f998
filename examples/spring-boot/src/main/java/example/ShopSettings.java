package example;

import jakarta.validation.constraints.NotBlank;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/** The key config/shop/shop.greeting sets the greeting, also while the application runs. */
@Validated
@ConfigurationProperties("shop")
public class ShopSettings {
    @NotBlank
    private volatile String greeting = "Hello";

    public String getGreeting() {
        return greeting;
    }

    public void setGreeting(String greeting) {
        this.greeting = greeting;
    }
}
