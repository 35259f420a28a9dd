package io.everbook.engine;

import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.OrderFunds;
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

    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final BalanceTable balances;
    private final int[] accounts = new int[COMMANDS];
    private final int[] assets = new int[COMMANDS];
    private final int[] names = new int[COMMANDS];
    private final long[] ids = new long[COMMANDS];
    private final int[] slots = new int[2 * COMMANDS];
    private final int[] hashes = new int[COMMANDS];
    private final long[] homes = new long[COMMANDS];
    private final int[] senders = new int[COMMANDS];
    private int count;
    private int homeCount;
    private int newCount;
    private int nameCount;
    private int idCount;
    private int slotCount;
    /** Keeps the compiler from removing loads. */
    private long sum;

    Lookahead(final EngineState state) {
        this.state = state;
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
        final int template = command.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        final int session = state.sessions()
            .slotOf(command.getInt(block + CommandHeaderDecoder.sessionEncodingOffset(), LITTLE_ENDIAN));
        if (session < 0) {
            return;
        }
        senders[count++] = session;
        if (template == NewOrderDecoder.TEMPLATE_ID && length >= BLOCK + NewOrderDecoder.BLOCK_LENGTH) {
            addNew(session, command, block);
        } else if (template == CancelOrderDecoder.TEMPLATE_ID || template == AmendOrderDecoder.TEMPLATE_ID) {
            addExisting(session, command, block);
        }
    }

    private void addNew(final int session, final DirectBuffer command, final int block) {
        final Instrument instrument = state.instruments()
            .find(command.getInt(block + CommandHeaderDecoder.instrumentEncodingOffset(), LITTLE_ENDIAN));
        if (instrument != null) {
            final int account = command.getInt(block + NewOrderDecoder.accountEncodingOffset(), LITTLE_ENDIAN);
            final boolean buys = command.getByte(block + NewOrderDecoder.sideEncodingOffset()) == Side.BUY.value();
            accounts[newCount] = account == 0 ? state.accounts().idOf(state.sessions().at(session).account()) : account;
            assets[newCount++] = buys ? instrument.rules().quoteAsset() : instrument.rules().baseAsset();
            name(session, command, block + NewOrderDecoder.clientOrderIdEncodingOffset());
        }
    }

    private void addExisting(final int session, final DirectBuffer command, final int block) {
        final long orderId = command.getLong(block + CancelOrderDecoder.orderIdEncodingOffset(), LITTLE_ENDIAN);
        if (orderId == 0) {
            names[nameCount++] = name(session, command, block + CancelOrderDecoder.clientOrderIdEncodingOffset());
        } else {
            ids[idCount++] = orderId;
        }
    }

    /** Hashes a client order id, and notes its bucket. */
    private int name(final int session, final DirectBuffer command, final int offset) {
        final int hash = Orders.nameHash(session,
            command.getLong(offset, LITTLE_ENDIAN), command.getLong(offset + Long.BYTES, LITTLE_ENDIAN));
        hashes[homeCount++] = hash;
        return hash;
    }

    /**
     * Starts to fetch the first thing that a single command needs, for a caller that has other work to do first.
     *
     * @param command the off-heap address of a complete command.
     */
    public void touch(final long command) {
        final long block = command + BLOCK;
        final int template = LittleEndian.getUnsignedShort(command + MessageHeaderDecoder.templateIdEncodingOffset());
        if (template == NewOrderDecoder.TEMPLATE_ID) {
            touchName(block, block + NewOrderDecoder.clientOrderIdEncodingOffset());
        } else if (template == CancelOrderDecoder.TEMPLATE_ID || template == AmendOrderDecoder.TEMPLATE_ID) {
            touchName(block, block + CancelOrderDecoder.clientOrderIdEncodingOffset());
        }
    }

    private void touchName(final long block, final long name) {
        final int session =
            state.sessions().slotOf(LittleEndian.getInt(block + CommandHeaderDecoder.sessionEncodingOffset()));
        orders.touch(Orders.nameHash(session, LittleEndian.getLong(name), LittleEndian.getLong(name + Long.BYTES)));
    }

    /** Loads what the added commands need, and forgets them. */
    public void load() {
        for (int i = 0; i < homeCount; i++) {
            homes[i] = orders.homeOf(hashes[i]);
        }
        // The shorter a loop is, the more of its misses the CPU has in flight.
        long loaded = 0;
        for (int i = 0; i < homeCount; i++) {
            loaded += UnsafeApi.getLong(homes[i]);
        }
        for (int i = 0; i < count; i++) {
            loaded += state.sessions().at(senders[i]).loadAhead();
        }
        sum += loaded;
        for (int i = 0; i < idCount; i++) {
            slots[slotCount++] = Math.max(0, state.findOrder(ids[i]));
        }
        for (int i = 0; i < nameCount; i++) {
            slots[slotCount++] = orders.guess(names[i]);
        }
        for (int i = 0; i < slotCount; i++) {
            slab.loadAhead(slots[i]);
        }
        if (state.ledger().policy() != null) {
            loadBalances();
        }
        count = 0;
        homeCount = 0;
        newCount = 0;
        nameCount = 0;
        idCount = 0;
        slotCount = 0;
    }

    private void loadBalances() {
        for (int i = 0; i < newCount; i++) {
            sum += balances.available(accounts[i], assets[i]);
            sum += state.accounts().idOf(state.accounts().keyOf(accounts[i]));
        }
        for (int i = 0; i < slotCount; i++) {
            sum += balances.availableIn(OrderFunds.balanceRow(slab.row(slots[i])));
        }
    }
}
