package io.everbook.site.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.Platform;

import java.nio.file.Path;

/** Launches media drivers whose buffers the machine's other users cannot read. Stateless. */
public final class PrivateDrivers {
    private PrivateDrivers() {
    }

    /** Launches a driver in the context's directory, or in a new one if the context names none. */
    public static MediaDriver launchEmbedded(final MediaDriver.Context context) {
        final MediaDriver driver = MediaDriver.launchEmbedded(context.performStorageChecks(Platform.hasFileStores()));
        try {
            PrivateDirectories.restrict(Path.of(driver.aeronDirectoryName()));
            return driver;
        } catch (final EverbookException ex) {
            driver.close();
            throw ex;
        }
    }
}
