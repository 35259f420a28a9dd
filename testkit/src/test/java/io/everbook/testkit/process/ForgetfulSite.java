package io.everbook.testkit.process;

import io.everbook.engine.ForgetfulEngine;
import io.everbook.site.InjectedBugSites;

/**
 * A site's process whose engine decides repeats again.
 */
public final class ForgetfulSite {
    private ForgetfulSite() {
    }

    /**
     * Runs it.
     *
     * @param args as of {@link ControlledSite}.
     */
    public static void main(final String[] args) {
        ControlledSite.run(args, (config, gate, clock) ->
            InjectedBugSites.launch(config, gate, clock, ForgetfulEngine::create));
    }
}
