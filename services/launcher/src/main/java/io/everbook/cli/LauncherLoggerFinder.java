package io.everbook.cli;

import io.everbook.logging.ConsoleLoggerFinder;

/** Selects the console as the launcher's logging backend. A module can only register services that it contains. */
public final class LauncherLoggerFinder extends ConsoleLoggerFinder {
    /** Called by the service loader. */
    public LauncherLoggerFinder() {
    }
}
