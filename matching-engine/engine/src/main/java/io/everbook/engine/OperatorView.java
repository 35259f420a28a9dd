package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.api.InstrumentDecimals;
import io.everbook.api.Queries;
import io.everbook.api.internal.Internal;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import java.util.List;

/**
 * Reads pages of an engine's state for the operator's commands, on the engine's thread between commands. A lookup of
 * something that does not exist has no rows.
 *
 * @hidden
 */
@Internal
public final class OperatorView {
    /** The most levels of one side of a book that are read. */
    public static final int MAX_DEPTH = Queries.MAX_DEPTH;
    static final int MAX_ROWS = 100;

    private final MatchingEngine engine;
    private final EngineState state;
    private final VenueView venue;
    private final MoneyView money;
    private final RowSink out;

    /**
     * Creates a view.
     *
     * @param engine the engine to read.
     * @param out    receives the rows.
     */
    public OperatorView(final MatchingEngine engine, final RowSink out) {
        this.engine = engine;
        this.out = out;
        venue = engine.venue();
        money = engine.money();
        state = money.state();
    }

    /**
     * Reads one page.
     *
     * @param topic    what to read.
     * @param argument a name or an id, or several numbers with spaces between them.
     * @param cursor   0, or the result for the previous page.
     * @return the cursor of the next page, or 0 after the last.
     */
    public long page(final String topic, final String argument, final long cursor) {
        if (cursor < 0 || cursor > Integer.MAX_VALUE) {
            throw new EverbookException("the cursor " + cursor + " is out of range");
        }
        final int from = (int) cursor;
        return switch (topic) {
            case "instrument" -> instrument(id(NameKind.INSTRUMENT, argument));
            case "asset" -> asset(id(NameKind.ASSET, argument));
            case "participant" -> participant(id(NameKind.PARTICIPANT, argument));
            case "account" -> account(id(NameKind.ACCOUNT, argument));
            case "session" -> session(Integer.parseInt(argument));
            case "instruments" -> instruments(from);
            case "balances" -> balances(Integer.parseInt(argument), from);
            case "positions" -> positions(Integer.parseInt(argument), from);
            case "book" -> book(numbers(argument));
            case "protection" -> protection(numbers(argument));
            case "channels" -> channels(from);
            case "extensions" -> new ExtensionPages(engine).list(out);
            case "extension-status" -> new ExtensionPages(engine).status(numbers(argument), out);
            case "order" -> new OrderPages(state, out).find(numbers(argument));
            case "orders" -> new OrderPages(state, out).list(numbers(argument), from, false);
            case "order-sessions" -> new OrderPages(state, out).list(numbers(argument), from, true);
            default -> throw new EverbookException("this release does not know the topic '" + topic + "'");
        };
    }

    private int id(final NameKind kind, final String nameOrId) {
        final int named = venue.id(kind, nameOrId);
        try {
            return named != 0 ? named : Math.max(0, Integer.parseInt(nameOrId));
        } catch (final NumberFormatException unknownName) {
            return 0;
        }
    }

    static long[] numbers(final String argument) {
        final String[] words = argument.split(" ");
        final long[] numbers = new long[words.length];
        for (int i = 0; i < words.length; i++) {
            numbers[i] = Long.parseLong(words[i]);
        }
        return numbers;
    }

    private RowSink named(final NameKind kind, final int id) {
        return out.row().put("id", id).put("name", venue.name(kind, id));
    }

    private int instrument(final int id) {
        final VenueView.Listing listing = venue.instrument(id);
        if (listing != null) {
            final InstrumentDecimals decimals = listing.decimals();
            named(NameKind.INSTRUMENT, id).put("state", listing.state())
                .put("tick", listing.tickSize()).put("lot", listing.lotSize())
                .put("maxPrice", listing.maxPrice()).put("extension", engine.extensions().ownerOf(id))
                .put("priceDecimals", decimals.price()).put("quantityDecimals", decimals.quantity())
                .put("base", listing.base().id()).put("baseDecimals", listing.base().decimals())
                .put("quote", listing.quote().id()).put("quoteDecimals", listing.quote().decimals())
                .put("closingOnly", state.instruments().find(id).setting(KeyedSetting.CLOSING_ONLY));
        }
        return 0;
    }

    private int instruments(final int from) {
        int slot = from;
        for (; slot < state.instruments().count() && slot - from < MAX_ROWS; slot++) {
            if (!state.instruments().at(slot).isRemoved()) {
                instrument(state.instruments().at(slot).id());
            }
        }
        return slot < state.instruments().count() ? slot : 0;
    }

    private int asset(final int id) {
        if (id != 0) {
            named(NameKind.ASSET, id).put("decimals", money.decimals(id));
        }
        return 0;
    }

    private int participant(final int id) {
        if (state.participants().contains(id)) {
            named(NameKind.PARTICIPANT, id);
        }
        return 0;
    }

    private int session(final int id) {
        if (id > 0 && venue.session(id) != null) {
            out.row().put("id", id);
        }
        return 0;
    }

    private int account(final int id) {
        final int key = state.accounts().keyOf(id);
        if (key != Accounts.NONE) {
            named(NameKind.ACCOUNT, id).put("participant", state.accounts().participant(key))
                .put("enabled", state.accounts().isEnabled(key))
                .put("closingOnly", state.settings().own(KeyedSetting.CLOSING_ONLY, key));
        }
        return 0;
    }

    private int balances(final int account, final int from) {
        final BalanceTable balances = state.ledger().balances();
        final List<Integer> assets = balances.assetsOf(account);
        int i = from;
        for (; i < assets.size() && i - from < MAX_ROWS; i++) {
            final int asset = assets.get(i);
            final long held = money.held(account, asset);
            named(NameKind.ASSET, asset).put("decimals", money.decimals(asset))
                .put("balance", balances.balance(account, asset)).put("available", balances.available(account, asset))
                .put("reserved", balances.reserved(account, asset) - held).put("held", held);
        }
        return i < assets.size() ? i : 0;
    }

    private int positions(final int account, final int from) {
        final int end = state.ledger().positions() == null ? 0 : state.instruments().count();
        int slot = from;
        for (; slot < end && slot - from < MAX_ROWS; slot++) {
            final int id = state.instruments().at(slot).id();
            if (!state.instruments().at(slot).isRemoved() && engine.position(account, id) != 0) {
                out.row().put("instrument", id).put("quantity", engine.position(account, id));
            }
        }
        return slot < end ? slot : 0;
    }

    private int book(final long[] instrumentAndDepth) {
        final BookView book = engine.book((int) instrumentAndDepth[0]);
        final long depth = book == null ? 0 : Math.min(instrumentAndDepth[1], MAX_DEPTH);
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            for (int level = 0; level < depth && level < book.levels(side); level++) {
                out.row().put("side", side).put("price", book.price(side, level))
                    .put("quantity", book.quantity(side, level)).put("orders", book.orders(side, level));
            }
        }
        return 0;
    }

    private int protection(final long[] sessionAndInstrument) {
        final ProtectionStatus status = venue.protection((int) sessionAndInstrument[0], (int) sessionAndInstrument[1]);
        out.row().put("state", status.state()).put("limit", status.quantityLimit()).put("windowNs", status.windowNs())
            .put("executed", status.executed()).put("coversOrders", status.coversOrders());
        return 0;
    }

    private int channels(final int from) {
        final List<MoneyView.ChannelInfo> all = money.channels();
        int i = from;
        for (; i < all.size() && i - from < MAX_ROWS; i++) {
            final MoneyView.ChannelInfo channel = all.get(i);
            out.row().put("id", channel.id()).put("session", channel.session()).put("state", channel.state())
                .put("lastEntry", channel.lastEntry());
        }
        return i < all.size() ? i : 0;
    }
}
