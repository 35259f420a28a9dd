package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import io.everbook.site.state.DeletedLog;
import io.everbook.site.state.FatalSiteError;
import io.everbook.site.state.SiteErrors;

/** Creates the Aeron clients that send and serve inquiries. Stateless. */
public final class InquiryClient {
    private static final Log LOGGER = Log.of(InquiryClient.class);

    private InquiryClient() {
    }

    /** A short-lived client that the caller drives, and that throws a fatal error to the caller. */
    public static Aeron connect(final String aeronDirectory, final String name) {
        return connect(aeronDirectory, name, status -> {
            throw new FatalSiteError(new EverbookException(
                EverbookException.Category.FATAL, "the Aeron client '" + name + "' failed; the reason was logged"));
        });
    }

    /** Connects a client that runs in its owner's duty cycle. */
    public static Aeron connect(final String aeronDirectory, final String name, final Halt halt) {
        return Aeron.connect(context(aeronDirectory, name, halt).useConductorAgentInvoker(true));
    }

    /** Connects a client with its own thread, for an owner that may be busy for longer than the driver's timeout. */
    public static Aeron connectUnattended(final String aeronDirectory, final String name, final Halt halt) {
        return Aeron.connect(context(aeronDirectory, name, halt));
    }

    private static Aeron.Context context(final String aeronDirectory, final String name, final Halt halt) {
        return new Aeron.Context()
            .aeronDirectoryName(aeronDirectory)
            .clientName(name)
            .errorHandler(new SiteErrors(name, LOGGER, halt, new DeletedLog()));
    }
}
