package io.everbook.site.state;

/**
 * Unwinds a thread of a site after a fatal error that has been logged. It is an Error because Aeron catches
 * exceptions and continues with the next message, which this site alone would then have skipped.
 */
public final class FatalSiteError extends Error {
    private static final long serialVersionUID = 1L;

    /** Wraps the original failure. */
    public FatalSiteError(final Throwable cause) {
        super("the site has failed: " + cause, cause, false, false);
    }
}
