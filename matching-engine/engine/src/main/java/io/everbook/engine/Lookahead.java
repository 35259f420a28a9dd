package io.everbook.engine;

import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.LittleEndian;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.Side;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Brings the data that the next commands will need into the CPU's cache. A caller that knows several commands adds
 * them, calls {@link #load}, and then applies them as usual. Each loop follows one pointer for all commands, so their
 * cache misses overlap, whereas applying them would wait for one miss after another.
 *
 * <p>It changes no state, so a wrong guess, a malformed command or one that is never applied costs only time. It is
 * used on the engine's thread, and does not allocate.
 */
@Internal
public final class Lookahead {
    /** The most commands to add before they are applied. The data of many more would displace each other. */
    public static final int COMMANDS = 64;

    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final long PLAIN =
        1L << NewOrderDecoder.TEMPLATE_ID | 1L << CancelOrderDecoder.TEMPLATE_ID | 1L << AmendOrderDecoder.TEMPLATE_ID;
    /** Fewer balances than this stay in the cache, so loading them would only cost time. */
    private static final int CACHED_BALANCES = 4_096;
    private static final int CACHED_SESSIONS = 32;

    private final EngineState state;
    private final Sessions sessions;
    private final Orders orders;
    private final OrderSlab slab;
    private final BalanceTable balances;
    private final int[] senders = new int[COMMANDS];
    private final int[] hashes = new int[COMMANDS];
    private final long[] homes = new long[COMMANDS];
    private final int[] accounts = new int[COMMANDS];
    private final int[] assets = new int[COMMANDS];
    private final long[] ids = new long[COMMANDS];
    private final int[] slots = new int[COMMANDS];
    private int count;
    private int newCount;
    private int idCount;
    /** Has one bit for each command that names an existing order by its client order id. */
    private long naming;
    private boolean loadsBalances;
    /** Keeps the compiler from removing loads. */
    private long sum;

    Lookahead(final EngineState state) {
        this.state = state;
        sessions = state.sessions();
        orders = state.orders();
        slab = state.slab();
        balances = state.ledger().balances();
    }

    /**
     * Notes a command. It is ignored unless it enters, cancels or amends a plain order.
     *
     * @param command the buffer, which is not read again.
     * @param offset where the message header begins.
     * @param length the length of the command, including that header.
     */
    public void add(final DirectBuffer command, final int offset, final int length) {
        if (length < BLOCK + CancelOrderDecoder.BLOCK_LENGTH || count == COMMANDS) {
            return;
        }
        final int block = offset + BLOCK;
        final int template = command.getChar(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        final int session =
            sessions.slotOf(command.getInt(block + CommandHeaderDecoder.sessionEncodingOffset(), LITTLE_ENDIAN));
        if (session < 0 || !isPlain(template)) {
            return;
        }
        final int existing = existing(template);
        final int name = block + nameOffset(existing);
        senders[count] = session;
        hashes[count] = Orders.nameHash(
            session, command.getLong(name, LITTLE_ENDIAN), command.getLong(name + Long.BYTES, LITTLE_ENDIAN));
        final long orderId =
            command.getLong(block + CancelOrderDecoder.orderIdEncodingOffset(), LITTLE_ENDIAN) & -existing;
        if (orderId == 0) {
            naming |= (long) existing << count;
        } else {
            ids[idCount++] = orderId;
        }
        count++;
        if (loadsBalances && existing == 0 && length >= BLOCK + NewOrderDecoder.BLOCK_LENGTH) {
            addBalance(session, command, block);
        }
    }

    private static boolean isPlain(final int template) {
        return template < Long.SIZE && (PLAIN >>> template & 1) != 0;
    }

    /** Returns 0 for a new order, and otherwise 1. The types of commands alternate, so a branch would mispredict. */
    private static int existing(final int template) {
        return -(template ^ NewOrderDecoder.TEMPLATE_ID) >>> Integer.SIZE - 1;
    }

    private static int nameOffset(final int existing) {
        return NewOrderDecoder.clientOrderIdEncodingOffset() + existing
            * (CancelOrderDecoder.clientOrderIdEncodingOffset() - NewOrderDecoder.clientOrderIdEncodingOffset());
    }

    private void addBalance(final int session, final DirectBuffer command, final int block) {
        final Instrument instrument = state.instruments()
            .find(command.getInt(block + CommandHeaderDecoder.instrumentEncodingOffset(), LITTLE_ENDIAN));
        if (instrument != null) {
            final int account = command.getInt(block + NewOrderDecoder.accountEncodingOffset(), LITTLE_ENDIAN);
            final boolean buys = command.getByte(block + NewOrderDecoder.sideEncodingOffset()) == Side.BUY.value();
            accounts[newCount] = account == 0 ? state.accounts().idOf(state.sessions().at(session).account()) : account;
            assets[newCount++] = buys ? instrument.rules().quoteAsset() : instrument.rules().baseAsset();
        }
    }

    /**
     * Starts to fetch what a single command will wait for longest, for a caller that has other work to do first. That
     * is the bucket of a new order's client id, and otherwise the row of the order that the command names.
     *
     * @param command the off-heap address of a complete command.
     */
    public void touch(final long command) {
        final long block = command + BLOCK;
        final int template = LittleEndian.getUnsignedShort(command + MessageHeaderDecoder.templateIdEncodingOffset());
        if (isPlain(template)) {
            final long name = block + nameOffset(existing(template));
            final int hash = Orders.nameHash(
                sessions.slotOf(LittleEndian.getInt(block + CommandHeaderDecoder.sessionEncodingOffset())),
                LittleEndian.getLong(name), LittleEndian.getLong(name + Long.BYTES));
            if (template == NewOrderDecoder.TEMPLATE_ID) {
                orders.touch(hash);
            } else {
                slab.touch(orders.guess(hash));
            }
        }
    }

    /** Loads what the added commands need, and forgets them. */
    public void load() {
        for (int i = 0; i < count; i++) {
            homes[i] = orders.homeOf(hashes[i]);
        }
        // The shorter a loop is, the more of its misses the CPU has in flight.
        long loaded = 0;
        for (int i = 0; i < count; i++) {
            loaded += UnsafeApi.getLong(homes[i]);
        }
        sum += loaded;
        if (sessions.count() > CACHED_SESSIONS) {
            loadSessions();
        }
        final int slotCount = loadOrders();
        if (loadsBalances) {
            loadBalances(slotCount);
        }
        loadsBalances = state.ledger().policy() != null && balances.count() > CACHED_BALANCES;
        count = 0;
        newCount = 0;
        idCount = 0;
        naming = 0;
    }

    private void loadSessions() {
        long loaded = 0;
        for (int i = 0; i < count; i++) {
            loaded += sessions.at(senders[i]).loadAhead();
        }
        sum += loaded;
    }

    private int loadOrders() {
        int slotCount = 0;
        for (int i = 0; i < idCount; i++) {
            slots[slotCount++] = Math.max(0, state.findOrder(ids[i]));
        }
        for (long left = naming; left != 0; left &= left - 1) {
            slots[slotCount++] = orders.guess(hashes[Long.numberOfTrailingZeros(left)]);
        }
        for (int i = 0; i < slotCount; i++) {
            slab.loadAhead(slots[i]);
        }
        return slotCount;
    }

    private void loadBalances(final int slotCount) {
        for (int i = 0; i < newCount; i++) {
            sum += balances.available(accounts[i], assets[i]);
            sum += state.accounts().idOf(state.accounts().keyOf(accounts[i]));
        }
        for (int i = 0; i < slotCount; i++) {
            sum += balances.availableIn(OrderFunds.balanceRow(slab.row(slots[i])));
        }
    }
}
