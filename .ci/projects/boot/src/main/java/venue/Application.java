package venue;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs the tour from a Spring Boot executable jar. */
@SpringBootApplication
public class Application implements CommandLineRunner {
    /** Takes the arguments of {@link Tour}. */
    public static void main(final String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Override
    public void run(final String... args) throws Exception {
        Tour.main(args);
    }
}
