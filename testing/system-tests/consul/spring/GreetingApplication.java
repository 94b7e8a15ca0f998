package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** Prints the property "greeting" after the start, and after each refresh. */
@SpringBootApplication
public class GreetingApplication {
    private final Environment environment;

    GreetingApplication(Environment environment) {
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(GreetingApplication.class, arguments);
    }

    @EventListener({ApplicationReadyEvent.class, RefreshScopeRefreshedEvent.class})
    void printGreeting() {
        System.out.println("Greeting: " + environment.getProperty("greeting"));
    }
}
