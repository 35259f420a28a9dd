package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.MassQuote;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.state.Symbols;
import quickfix.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static io.everbook.gateway.fix.OrderTags.BID_PX;
import static io.everbook.gateway.fix.OrderTags.BID_SIZE;
import static io.everbook.gateway.fix.OrderTags.DEF_BID_SIZE;
import static io.everbook.gateway.fix.OrderTags.DEF_OFFER_SIZE;
import static io.everbook.gateway.fix.OrderTags.NO_QUOTE_ENTRIES;
import static io.everbook.gateway.fix.OrderTags.NO_QUOTE_SETS;
import static io.everbook.gateway.fix.OrderTags.OFFER_PX;
import static io.everbook.gateway.fix.OrderTags.OFFER_SIZE;
import static io.everbook.gateway.fix.OrderTags.QUOTE_CANCEL_TYPE;
import static io.everbook.gateway.fix.OrderTags.QUOTE_ID;
import static io.everbook.gateway.fix.OrderTags.QUOTE_TYPE;
import static io.everbook.gateway.fix.RequestRefusal.INCORRECT_QUANTITY;
import static io.everbook.gateway.fix.RequestRefusal.LIMIT_EXCEEDED;
import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static io.everbook.gateway.fix.RequestRefusal.require;
import static java.nio.charset.StandardCharsets.US_ASCII;

/** Translates a MassQuote or a QuoteCancel into the engine's mass quotes. */
final class QuoteRequest extends RequestFields {
    QuoteRequest(final Symbols symbols, final Message message) {
        super(symbols, message);
    }

    /** One command, so that the quotes are entered together and exactly once. */
    MassQuote quotes() {
        require(text(QUOTE_TYPE).matches("1?"), UNSUPPORTED, "QuoteType (537) must be 1, tradeable");
        final List<RequestFields> entries = new ArrayList<>();
        for (final RequestFields set : groups(NO_QUOTE_SETS)) {
            entries.addAll(set.groups(NO_QUOTE_ENTRIES));
        }
        require(!entries.isEmpty() && entries.size() <= MassQuote.MAX_QUOTES, LIMIT_EXCEEDED,
            "a MassQuote must have 1 to " + MassQuote.MAX_QUOTES + " entries");
        final MassQuote command = command();
        for (final RequestFields entry : entries) {
            final long bid = size(entry, BID_PX, BID_SIZE, DEF_BID_SIZE);
            final long offer = size(entry, OFFER_PX, OFFER_SIZE, DEF_OFFER_SIZE);
            command.quote(entry.symbol().id(), bid == 0 ? 0 : entry.price(BID_PX), bid,
                offer == 0 ? 0 : entry.price(OFFER_PX), offer);
        }
        return command;
    }

    private long size(final RequestFields entry, final int priceTag, final int sizeTag, final int defaultTag) {
        if (!entry.has(sizeTag) && !entry.has(priceTag)) {
            return 0;
        }
        return entry.has(sizeTag) || !has(defaultTag) ? entry.quantity(sizeTag)
            : number(defaultTag, entry.symbol().quantity(), INCORRECT_QUANTITY);
    }

    /** Empty quotes for the named instruments, or for all in which the session has an order. */
    List<Command<?>> cancels(final SessionOrderCache orderCache) {
        final boolean isForAll = "4".equals(text(QUOTE_CANCEL_TYPE));
        final List<RequestFields> entries = groups(NO_QUOTE_ENTRIES);
        require(isForAll || "1".equals(text(QUOTE_CANCEL_TYPE)) && !entries.isEmpty(), UNSUPPORTED,
            "QuoteCancelType (298) must be 4, or 1 with at least one Symbol (55)");
        final List<Integer> instruments = (isForAll ? orderCache.liveOrders().stream().map(Order::symbol)
            : entries.stream().map(RequestFields::symbol)).map(Symbol::id).distinct().toList();
        final List<Command<?>> commands = new ArrayList<>();
        for (int from = 0; from < instruments.size(); from += MassQuote.MAX_QUOTES) {
            final MassQuote command = command();
            instruments.subList(from, Math.min(instruments.size(), from + MassQuote.MAX_QUOTES))
                .forEach(instrument -> command.quote(instrument, 0, 0, 0, 0));
            commands.add(command);
        }
        return commands;
    }

    /** Selects the quotes that a valid QuoteCancel names, by the low half of their client order ids. */
    Predicate<Order> cancelled() {
        final boolean isForAll = "4".equals(text(QUOTE_CANCEL_TYPE));
        final Set<Integer> named = isForAll ? Set.of()
            : groups(NO_QUOTE_ENTRIES).stream().map(entry -> entry.symbol().id()).collect(Collectors.toSet());
        return order -> order.terms().clientId().getLeastSignificantBits() / 2 == order.symbol().id()
            && (isForAll || named.contains(order.symbol().id()));
    }

    /** The version bits of the digest keep the engine's quote id from being 0. */
    private MassQuote command() {
        return new MassQuote().account(account())
            .quoteId(UUID.nameUUIDFromBytes(text(QUOTE_ID).getBytes(US_ASCII)).getMostSignificantBits());
    }
}
