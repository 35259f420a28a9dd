package io.everbook.site.driver;

import io.aeron.Aeron;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.DeletedLog;
import io.everbook.site.state.SiteErrors;

/**
 * The Aeron clients of inquiries.
 */
public final class InquiryClient {
    private static final Log LOGGER = Log.of(InquiryClient.class);

    private InquiryClient() {
    }

    /** One that its owner's duty cycle drives. */
    public static Aeron connect(final SiteConfig config, final String name) {
        return Aeron.connect(context(config, name).useConductorAgentInvoker(true));
    }

    /** One with a thread of its own, whose owner may be busy for longer than the driver waits for a sign of life. */
    public static Aeron connectUnattended(final SiteConfig config, final String name) {
        return Aeron.connect(context(config, name));
    }

    private static Aeron.Context context(final SiteConfig config, final String name) {
        return new Aeron.Context()
            .aeronDirectoryName(config.aeronDirectory())
            .clientName(name)
            .errorHandler(new SiteErrors(name, LOGGER, Halt.PROCESS, new DeletedLog()));
    }
}
