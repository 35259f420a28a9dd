package io.everbook.cli.log;

import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

import java.util.ServiceLoader;

/**
 * Forwards the libraries' SLF4J messages to {@link System.Logger}. It is not registered as a service, so it never
 * competes with an application's own provider. Thread safe.
 */
public final class Slf4jProvider implements SLF4JServiceProvider {
    private final IMarkerFactory markers = new BasicMarkerFactory();

    /** Called by SLF4J. */
    public Slf4jProvider() {
    }

    /** Selects this provider, unless the user has chosen one or has put one on the class path. */
    static void select() {
        if (ServiceLoader.load(SLF4JServiceProvider.class).stream()
            .allMatch(provider -> provider.type().getName().startsWith("org.slf4j.simple."))) {
            System.getProperties().putIfAbsent(LoggerFactory.PROVIDER_PROPERTY_KEY, Slf4jProvider.class.getName());
            System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return Forwarder::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {
    }

    private static final class Forwarder extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1;

        private final transient System.Logger target;

        Forwarder(final String name) {
            this.name = name;
            target = System.getLogger(name);
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return target.isLoggable(System.Logger.Level.INFO);
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        protected void handleNormalizedLoggingCall(final Level level, final Marker marker,
            final String pattern, final Object[] values, final Throwable cause) {
            target.log(level == Level.WARN ? System.Logger.Level.WARNING : System.Logger.Level.valueOf(level.name()),
                MessageFormatter.basicArrayFormat(pattern, values), cause);
        }
    }
}
