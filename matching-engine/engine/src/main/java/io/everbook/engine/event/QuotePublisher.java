package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.session.Session;
import io.everbook.protocol.MarketMakerProtectionSetEncoder;
import io.everbook.protocol.MarketMakerProtectionTriggeredEncoder;
import io.everbook.protocol.MassQuoteAcceptedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;

/**
 * Encodes the events of quotes and market maker protection, except those of the quotes' orders. Every byte is written,
 * including padding.
 */
public final class QuotePublisher {
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MassQuoteAcceptedEncoder accepted = new MassQuoteAcceptedEncoder();
    private final MarketMakerProtectionSetEncoder set = new MarketMakerProtectionSetEncoder();
    private final MarketMakerProtectionTriggeredEncoder triggered = new MarketMakerProtectionTriggeredEncoder();

    /** Creates the publisher, which needs no engine state. */
    public QuotePublisher(final EventFrame frame) {
        this.frame = frame;
    }

    /**
     * Publishes MassQuoteAccepted, after the orders' events. Entries after a triggered protection count as unprocessed.
     */
    public void accepted(final IncomingCommand command, final long quoteId, final int entered, final int unprocessed) {
        accepted.wrapAndApplyHeader(frame.buffer(), frame.claim(MassQuoteAcceptedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .quoteId(quoteId)
            .entered(entered)
            .unprocessed(unprocessed);
        frame.response(accepted.header(), command.session());
    }

    /** MarketMakerProtectionSet; a limit of 0: there is no protection. */
    public void protectionSet(final IncomingCommand command, final long windowNs, final long quantityLimit) {
        set.wrapAndApplyHeader(frame.buffer(), frame.claim(MarketMakerProtectionSetEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .windowNs(windowNs)
            .quantityLimit(quantityLimit)
            .instrument(command.instrument())
            .pad1(0);
        frame.response(set.header(), command.session());
    }

    /** MarketMakerProtectionTriggered, to the market maker, with what was traded within the window. */
    public void triggered(final Session session, final Instrument instrument, final long quantity) {
        triggered.wrapAndApplyHeader(
                frame.buffer(), frame.claim(MarketMakerProtectionTriggeredEncoder.BLOCK_LENGTH), messageHeader)
            .quantity(quantity)
            .instrument(instrument.id())
            .pad1(0);
        frame.event(triggered.header(), session);
    }
}
