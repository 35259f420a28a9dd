package io.everbook.logging;

/**
 * The launcher's logging backend: status lines go to standard output, warnings and errors to standard error. Only the
 * launcher registers it as a service, so an application that uses the libraries keeps its own backend. This class is
 * thread safe.
 */
public class ConsoleLoggerFinder extends System.LoggerFinder {
    /** Called by the service loader. */
    public ConsoleLoggerFinder() {
    }

    @Override
    public System.Logger getLogger(final String name, final Module module) {
        return new LineLogger(name, level -> level == System.Logger.Level.INFO ? System.out : System.err);
    }
}
