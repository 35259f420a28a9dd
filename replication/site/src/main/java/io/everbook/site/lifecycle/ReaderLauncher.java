package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;

import java.util.ServiceLoader;

/** Starts the readers that a site's configuration lists. It is a service because readers depend on the site package. */
public interface ReaderLauncher {
    /** Returns the running readers, or null if the application runs them itself. */
    AutoCloseable launch(SiteConfig config);

    /** Returns null if none was started. A failure of the readers is logged, and does not stop the site. */
    static AutoCloseable launchConfigured(final SiteConfig config) {
        if (config.readers().inProcess().isEmpty()) {
            return null;
        }
        try {
            return ServiceLoader.load(ReaderLauncher.class, ReaderLauncher.class.getClassLoader()).findFirst()
                .orElseThrow(() -> new EverbookException("META-INF/services/" + ReaderLauncher.class.getName()
                    + " is missing; keep the service files when you repackage Everbook"))
                .launch(config);
        } catch (final RuntimeException ex) {
            Log.of(ReaderLauncher.class).warn("the site runs without readers: " + ex.getMessage());
            return null;
        }
    }
}
