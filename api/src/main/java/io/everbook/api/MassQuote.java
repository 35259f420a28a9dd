package io.everbook.api;

import io.everbook.protocol.MassQuoteEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.QuoteEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Enters quotes in up to eight instruments, replacing the session's previous quotes in each of them (MMP-1).
 *
 * <p>The client order id of each resulting order has {@code quoteId} as its high half. The low half is {@code 2 *
 * instrument} for the bid and {@code 2 * instrument + 1} for the offer.
 *
 * <p>The response is MassQuoteAccepted, after the events of those orders, or CommandRejected, which leaves the previous
 * quotes unchanged. The command requires the TRADER role.
 */
public final class MassQuote extends Command<MassQuote> {
    /** The maximum number of instruments in one command. */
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

    /** Creates a command without quotes. */
    public MassQuote() {
    }

    /**
     * Sets the id of this set of quotes.
     *
     * @param quoteId a non-zero id that the sender chooses.
     * @return this.
     */
    public MassQuote quoteId(final long quoteId) {
        this.quoteId = quoteId;
        return this;
    }

    /**
     * Sets the account for all orders of this command.
     *
     * @param account an account of the session's participant, or 0, the default, for the session's default account.
     * @return this.
     */
    public MassQuote account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Adds a quote. To omit a side, set its quantity and its price to 0. Omitting both sides cancels the previous
     * quote.
     *
     * @param instrument the instrument id.
     * @param bidPrice the bid price in price units; must be a multiple of the tick size.
     * @param bidQuantity the bid quantity in quantity units; must be a multiple of the lot size.
     * @param askPrice the offer price in price units; must be a multiple of the tick size.
     * @param askQuantity the offer quantity in quantity units; must be a multiple of the lot size.
     * @return this.
     * @throws IllegalStateException if the command already has {@link #MAX_QUOTES} quotes.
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
     * Removes all quotes, so that this object can be reused.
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
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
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
    }

    @Override
    MassQuote self() {
        return this;
    }
}
