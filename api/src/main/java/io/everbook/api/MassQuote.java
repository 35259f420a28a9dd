package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MassQuoteEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.QuoteEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Quotes up to eight instruments at once, in place of the session's earlier quotes in each (MMP-1).
 *
 * <p>The orders it enters have the client order ids (quoteId, twice the instrument) for the bid and one more for the
 * offer. Answered by MassQuoteAccepted, after the events of those orders, or by CommandRejected, which leaves the
 * earlier quotes as they are. Needs the TRADER role.
 */
public final class MassQuote extends Command<MassQuote> {
    /** How many instruments one command quotes at most. */
    public static final int MAX_QUOTES = 8;

    private static final int FIELDS = 5;
    private static final int FIRST_QUOTE =
        MessageHeaderEncoder.ENCODED_LENGTH + MassQuoteEncoder.quote1EncodingOffset();

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MassQuoteEncoder encoder = new MassQuoteEncoder();
    private final QuoteEncoder quote = new QuoteEncoder();
    private final long[] quotes = new long[MAX_QUOTES * FIELDS];
    private int count;
    private long quoteId;
    private int account;

    /**
     * Creates the command, still without quotes.
     */
    public MassQuote() {
    }

    /**
     * Sets the id of this set of quotes, other than 0.
     *
     * @param quoteId the sender's own.
     * @return this.
     */
    public MassQuote quoteId(final long quoteId) {
        this.quoteId = quoteId;
        return this;
    }

    /**
     * Sets the account of all its orders; 0, the default, for the session's own.
     *
     * @param account an account of the session's participant.
     * @return this.
     */
    public MassQuote account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Adds a quote. A side of quantity 0 isn't quoted, and its price is 0 too; with both, the earlier quote just goes.
     *
     * @param instrument that is quoted.
     * @param bidPrice whole ticks, in the instrument's price unit.
     * @param bidQuantity whole lots, in the instrument's quantity unit.
     * @param askPrice whole ticks, in the instrument's price unit.
     * @param askQuantity whole lots, in the instrument's quantity unit.
     * @return this.
     * @throws IllegalStateException if it holds {@link #MAX_QUOTES} already.
     */
    public MassQuote quote(
        final int instrument,
        final long bidPrice,
        final long bidQuantity,
        final long askPrice,
        final long askQuantity) {
        if (count == MAX_QUOTES) {
            throw new IllegalStateException("a mass quote can hold at most " + MAX_QUOTES + " quotes: submit it, then"
                + " call clear()");
        }
        final int index = count++ * FIELDS;
        quotes[index] = instrument;
        quotes[index + 1] = bidPrice;
        quotes[index + 2] = bidQuantity;
        quotes[index + 3] = askPrice;
        quotes[index + 4] = askQuantity;
        return this;
    }

    /**
     * Takes all quotes out, for reuse of this object.
     *
     * @return this.
     */
    public MassQuote clear() {
        count = 0;
        return this;
    }

    @Override
    public int templateId() {
        return MassQuoteEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return MassQuoteEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .quoteId(quoteId)
            .account(account);
        for (int i = 0; i < count; i++) {
            final int index = i * FIELDS;
            quote.wrap(buffer, offset + FIRST_QUOTE + i * QuoteEncoder.ENCODED_LENGTH)
                .instrument((int) quotes[index])
                .bidPrice(quotes[index + 1])
                .bidQuantity(quotes[index + 2])
                .askPrice(quotes[index + 3])
                .askQuantity(quotes[index + 4]);
        }
        return encoder.header();
    }

    @Override
    MassQuote self() {
        return this;
    }
}
