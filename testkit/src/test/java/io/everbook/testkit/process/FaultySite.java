package io.everbook.testkit.process;

import io.everbook.site.FaultySites;

/**
 * A site's process with a mistake in it, which the property {@code everbook.mistake} names.
 */
public final class FaultySite {
    private FaultySite() {
    }

    /**
     * Runs it.
     *
     * @param args as of {@link ControlledSite}.
     */
    public static void main(final String[] args) {
        final String mistake = System.getProperty("everbook.mistake");
        SitePatches.of(mistake).ifPresentOrElse(patches -> {
            patches.install();
            ControlledSite.main(args);
        }, () -> ControlledSite.run(args, (config, gate, clock) -> FaultySites.launch(mistake, config, gate, clock)));
    }
}
