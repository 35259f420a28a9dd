package io.everbook.publish;

import io.everbook.api.internal.Internal;
import io.everbook.site.SiteConfig;
import io.everbook.site.lifecycle.ReaderLauncher;

/**
 * Starts the readers of a site in its process. Thread safe.
 *
 * @hidden
 */
@Internal
public final class SiteReaderLauncher implements ReaderLauncher {
    /** Called by the service loader. */
    public SiteReaderLauncher() {
    }

    @Override
    public AutoCloseable launch(final SiteConfig config) {
        return Readers.launchForSite(ReadersConfig.of(config, config.readers().inProcess()).conclude());
    }
}
