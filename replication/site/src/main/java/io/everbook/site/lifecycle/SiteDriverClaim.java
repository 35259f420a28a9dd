package io.everbook.site.lifecycle;

import io.everbook.site.driver.DriverDirectory;
import io.everbook.site.service.SiteResources;

/**
 * Ties a site to its {@code site.aeronDir}: the site starts only if it can claim it, and halts if it loses it.
 */
public final class SiteDriverClaim implements AutoCloseable {
    private final SiteResources resources;
    private final DriverDirectory directory;

    /** Claims the directory. Close the claim after the resources. */
    public SiteDriverClaim(final SiteResources resources) {
        this.resources = resources;
        directory = DriverDirectory.claim("site.aeronDir", resources.config.aeronDirectory());
    }

    /** Starts the site's media driver in the claimed directory. */
    public void launchDriver() {
        resources.launchDriver();
        directory.watch(cause -> resources.fail(cause + ": the site halts. Find what deleted it"
            + " (for example RemoveIPC in logind.conf), and start the site again"));
    }

    @Override
    public void close() {
        directory.close();
    }
}
