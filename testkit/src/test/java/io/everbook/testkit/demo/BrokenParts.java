package io.everbook.testkit.demo;

import io.everbook.client.BrokenClients;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.ForgetfulSite;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.RunComponents;

/**
 * The parts of a demo of which one is broken on purpose.
 */
final class BrokenParts {
    private BrokenParts() {
    }

    static RunComponents of(final String what) {
        final JavaCommand java = RunComponents.siteJava();
        final String site = ControlledSite.class.getName();
        return switch (what) {
            case "resend" -> new RunComponents(java, site, BrokenClients::withoutResend);
            case "fill" -> new RunComponents(java, site, BrokenClients::withoutFill);
            case "dedupe" -> new RunComponents(java, ForgetfulSite.class.getName(), BrokenClients::repeating);
            default -> throw new IllegalArgumentException("--break takes resend, dedupe or fill, not " + what);
        };
    }
}
