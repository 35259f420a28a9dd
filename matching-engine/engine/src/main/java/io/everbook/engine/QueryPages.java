package io.everbook.engine;

import io.everbook.api.Balances;
import io.everbook.api.EverbookException;
import io.everbook.api.Queries;
import io.everbook.api.internal.Internal;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Side;

import java.util.List;

/**
 * Reads the pages of {@link Queries} within the rights of a session, on the engine's thread between commands.
 *
 * <p>Instruments and the depth are public. MARKET_OPS and SYSTEM see every account. TRADER, RISK and WITHDRAW see the
 * balances of their participant's accounts. RISK also sees all orders of those accounts, and any other session only its
 * own. An account outside these rights is reported like one that does not exist.
 *
 * @hidden
 */
@Internal
public final class QueryPages {
    /** The viewer that stands for the application which embeds the exchange, and sees everything. */
    public static final int APPLICATION = 0;

    /** The orders of one side that a depth reads before it limits each further level to {@link #LEVEL_ORDERS}. */
    static final int DEPTH_ORDERS = 32_768;
    private static final int LEVEL_ORDERS = 16;

    private final OperatorView operator;
    private final EngineState state;
    private final RowSink out;
    /** Null if the viewer sees everything. */
    private final Session viewer;

    /**
     * Creates a reader.
     *
     * @param engine the engine.
     * @param session the viewer: a session, or {@link #APPLICATION}.
     * @param out receives the rows.
     */
    public QueryPages(final MatchingEngine engine, final int session, final RowSink out) {
        this.out = out;
        operator = new OperatorView(engine, out);
        state = engine.money().state();
        final Session found = state.sessions().find(session);
        if (found == null && session != APPLICATION) {
            throw new EverbookException("there is no session " + session);
        }
        viewer = found == null || found.hasAnyOf(Role.MARKET_OPS | Role.SYSTEM) ? null : found;
    }

    /**
     * Reads one page.
     *
     * @param query the name of the method of {@link Queries}.
     * @param argument its arguments, separated by spaces.
     * @param cursor 0 for the first page, and then the result of the previous call.
     * @return the cursor of the next page, or 0 if this is the last.
     */
    public long page(final String query, final String argument, final long cursor) {
        return switch (query) {
            case "instrument", "instruments" -> operator.page(query, argument, cursor);
            case "depth" -> depth(OperatorView.numbers(argument));
            case "balances" -> balances(Integer.parseInt(argument), cursor);
            case "orders" -> orders(Integer.parseInt(argument), cursor);
            case "order" -> order(Long.parseLong(argument));
            default -> throw new EverbookException("this release does not know the query '" + query + "'");
        };
    }

    private long balances(final int account, final long cursor) {
        final boolean isInternal = account == Balances.FEE_ACCOUNT || account == Balances.SUSPENSE_ACCOUNT;
        if (viewer != null || !isInternal) {
            require(account, Role.TRADER | Role.RISK | Role.WITHDRAW);
        }
        return operator.page("balances", Integer.toString(account), cursor);
    }

    private long orders(final int account, final long cursor) {
        require(account, Role.TRADER | Role.RISK);
        final int session = viewer == null || viewer.hasAnyOf(Role.RISK) ? 0 : viewer.id();
        return operator.page("orders", "0 " + session + " " + account + " 0", cursor);
    }

    private long order(final long orderId) {
        final int slot = state.findOrder(orderId);
        return slot != OrderSlab.NONE && sees(state.ownerOf(slot)) ? operator.page("order", Long.toString(orderId), 0)
            : 0;
    }

    private boolean sees(final Session owner) {
        return viewer == null || viewer == owner
            || viewer.hasAnyOf(Role.RISK) && viewer.participant() == owner.participant();
    }

    private void require(final int account, final int roles) {
        final int key = state.accounts().keyOf(account);
        final boolean isVisible = key != Accounts.NONE
            && (viewer == null || viewer.hasAnyOf(roles) && state.accounts().participant(key) == viewer.participant());
        if (!isVisible) {
            throw new EverbookException("there is no account " + account
                + (viewer == null ? "" : " that session " + viewer.id() + " may read"));
        }
    }

    private long depth(final long[] instrumentAndLevels) {
        final Instrument instrument = state.instruments().find((int) instrumentAndLevels[0]);
        final long levels = instrumentAndLevels[1];
        if (instrument == null) {
            throw new EverbookException("there is no instrument " + instrumentAndLevels[0]);
        }
        if (levels < 1 || levels > Queries.MAX_DEPTH) {
            throw new EverbookException("a depth has 1 to " + Queries.MAX_DEPTH + " levels, not " + levels);
        }
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            final BookSide book = instrument.book().side(side.value());
            int ordersLeft = DEPTH_ORDERS;
            int level = book.bestShown();
            for (int rank = 0; rank < levels && level != BookSide.NONE; rank++, level = book.nextShown(level)) {
                final int orders = Math.min(book.count(level), Math.max(ordersLeft, LEVEL_ORDERS));
                out.row().put("side", side).put("price", book.price(level))
                    .put("quantity", displayed(book, level, orders));
                ordersLeft -= orders;
            }
        }
        return 0;
    }

    /** A level knows only its total, so its first orders are read. The hidden ones come last (HID-1). */
    private long displayed(final BookSide book, final int level, final int orders) {
        long sum = 0;
        int order = book.firstOrder(level);
        for (int i = 0; i < orders && !state.slab().isAnyOf(order, OrderSlab.HIDDEN); i++) {
            sum += Math.min(state.orders().peak(order), Long.MAX_VALUE - sum);
            order = book.orderAfter(order);
        }
        return sum;
    }
}
