package stack;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;

/**
 * Prints the release in its configuration after each change. It fails while a key is missing, which
 * Spring itself reports at /actuator/health, and it crashes if it has no workers.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class Shop {
    public static class Settings {
        @Value("${shop.release}")
        private String release;

        @Value("${shop.workers}")
        private int workers;

        public String work() {
            if (workers == 0) {
                System.out.println("value crashing");
                Runtime.getRuntime().halt(1);
            }
            return release;
        }
    }

    @Bean
    @RefreshScope
    public Settings settings() {
        return new Settings();
    }

    public static void main(String[] arguments) throws Exception {
        Settings settings = SpringApplication.run(Shop.class, arguments).getBean(Settings.class);
        for (String last = null;; Thread.sleep(100)) {
            String value;
            try {
                value = settings.work();
            } catch (BeanCreationException e) {
                value = "failing";
            }
            if (!value.equals(last)) {
                System.out.println("value " + value);
            }
            last = value;
        }
    }
}
