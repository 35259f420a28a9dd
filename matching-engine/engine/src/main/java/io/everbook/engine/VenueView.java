package io.everbook.engine;

import io.everbook.api.DefineCalendar;
import io.everbook.api.InstrumentDecimals;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.PositionTie;
import io.everbook.api.StopTrigger;
import io.everbook.api.TradingCalendar;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookWalk;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.book.Settings;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.directory.Calendar;
import io.everbook.engine.directory.Names;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderLists;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.InstrumentTermsEncoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A live view of an engine's instruments, sessions and orders, as a gateway needs it. Call it on the engine's thread
 * between commands. The returned objects are copies and may be kept.
 */
public final class VenueView {
    /** The value of a price field that the order does not have. */
    public static final long NO_PRICE = Long.MIN_VALUE;

    private final EngineState state;

    VenueView(final EngineState state) {
        this.state = state;
    }

    /**
     * One asset of an instrument, and its scale (SCL-1).
     *
     * @param id the asset id, or 0 if the instrument names none.
     * @param decimals the number of decimals of the asset's unit.
     * @param multiplier the numerator of the factor from instrument units to asset units, or 0 without a scale.
     * @param divisor the denominator of that factor.
     */
    public record Asset(int id, int decimals, long multiplier, long divisor) {
    }

    /**
     * The definition and state of an instrument. All limits are inclusive.
     *
     * @param id the instrument id.
     * @param state the current trading state.
     * @param tickSize the price increment below the first row of the tick table, in price units.
     * @param lotSize the quantity increment, in quantity units.
     * @param minPrice the lowest price, in price units.
     * @param maxPrice the highest price, in price units.
     * @param minQuantity the smallest quantity, in quantity units.
     * @param maxQuantity the largest quantity, in quantity units.
     * @param minNotional the smallest notional, in units of the quote asset.
     * @param base the asset that is traded.
     * @param quote the asset that is paid.
     */
    public record Listing(
        int id, InstrumentState state, long tickSize, long lotSize, long minPrice, long maxPrice, long minQuantity,
        long maxQuantity, long minNotional, Asset base, Asset quote) {
        /** {@return the decimal places of prices and quantities} */
        public InstrumentDecimals decimals() {
            return InstrumentDecimals.of(
                base.decimals, base.multiplier, base.divisor, quote.decimals, quote.multiplier, quote.divisor);
        }
    }

    /**
     * The settings of a session.
     *
     * @param participant the participant that owns the session.
     * @param roles the session's roles as a bit set.
     * @param account the default account for orders, or 0 if there is none.
     * @param keepsClientIds whether the client order ids of closed orders are remembered (ID-3).
     * @param graceNs the delay from a disconnect until orders are cancelled (COD-1), or -1 if they remain.
     * @param isSwitchSet whether the dead man's switch is armed (DMS-1).
     */
    public record SessionTerms(
        int participant, int roles, int account, boolean keepsClientIds, long graceNs, boolean isSwitchSet) {
    }

    /**
     * A live order. Prices are in price units and quantities in quantity units.
     *
     * @param orderId the exchange order id.
     * @param clientIdHigh the first eight bytes of the client order id.
     * @param clientIdLow the last eight bytes of the client order id.
     * @param session the session that owns the order.
     * @param instrument the instrument id.
     * @param side the order's side.
     * @param type the current order type.
     * @param timeInForce the current time in force.
     * @param price the limit price, or {@link #NO_PRICE}.
     * @param stopPrice the stop price, or {@link #NO_PRICE}.
     * @param quantity the total quantity.
     * @param leaves the open quantity.
     * @param shown the part of the open quantity that market data displays.
     */
    public record LiveOrder(
        long orderId, long clientIdHigh, long clientIdLow, int session, int instrument, Side side, OrderType type,
        TimeInForce timeInForce, long price, long stopPrice, long quantity, long leaves, long shown) {
    }

    /**
     * The terms of a live order that {@link LiveOrder} lacks.
     *
     * @param account             0 if it has none.
     * @param type                PEGGED for a pegged order; otherwise the current type.
     * @param isPostOnly          whether it may not trade on entry.
     * @param isReduceOnly        whether it may only reduce a position.
     * @param stopPrice           also after it was triggered; or {@link #NO_PRICE}.
     * @param displayQuantity     or {@link #NO_PRICE}.
     * @param minQuantity         0 if it has none, and once it has rested.
     * @param expireTimeNs        0 if it has none.
     * @param quoteAmount         or {@link #NO_PRICE}.
     * @param trailing            basis points of a trailing stop.
     * @param selfTradePrevention NULL_VAL if the session's mode applies.
     * @param pegPrice            NULL_VAL unless it follows the market.
     * @param pegOffset           added to the price that it follows.
     * @param pegLimit            or {@link #NO_PRICE}.
     * @param listId              the id of its list's working leg, or the lower id of a pair; 0 outside lists.
     * @param contingency         the kind of list that the remaining legs form; or NULL_VAL.
     * @param isPendingLeg        whether it waits for another leg to fill.
     * @param trigger             the price that triggers a stop.
     * @hidden
     */
    @Internal
    public record OrderDetails(
        int account, OrderType type, boolean isPostOnly, boolean isReduceOnly, long stopPrice, long displayQuantity,
        long minQuantity, long expireTimeNs, long quoteAmount, int trailing, SelfTradePrevention selfTradePrevention,
        PegPrice pegPrice, long pegOffset, long pegLimit, long listId, Contingency contingency, boolean isPendingLeg,
        StopTrigger trigger) {
    }

    /** {@return the id from which order ids rise with time, or {@link Long#MAX_VALUE} if none do (ID-1)} */
    public long firstRisingOrderId() {
        final long number = state.slab().firstNumber();
        return number == 0 ? Long.MAX_VALUE : OrderId.of(state.bounds().partition(), 0, 0) + number;
    }

    /**
     * Looks up the further terms of an order. It may be called from within {@link #forEachOrder}.
     *
     * @param orderId the id of a live order.
     * @return null if there is no such order.
     * @hidden
     */
    @Internal
    public OrderDetails details(final long orderId) {
        final int slot = state.findOrder(orderId);
        if (slot == OrderSlab.NONE) {
            return null;
        }
        final OrderSlab slab = state.slab();
        final OrderType plainType = slab.isMarket(slot) ? OrderType.MARKET : OrderType.LIMIT;
        final List<Integer> legs = legs(slot);
        return new OrderDetails(state.accounts().idOf(slab.account(slot)),
            OrderType.get((short) term(slot, SpecialTerms.TYPE, plainType.value())), slab.isPostOnly(slot),
            state.orders().specials().has(slot, SpecialTerms.REDUCES), term(slot, SpecialTerms.STOP_PRICE, NO_PRICE),
            term(slot, SpecialTerms.DISPLAY, NO_PRICE), term(slot, SpecialTerms.MIN_QUANTITY, 0),
            term(slot, SpecialTerms.EXPIRE_TIME, 0), term(slot, SpecialTerms.QUOTE_AMOUNT, NO_PRICE),
            (int) term(slot, SpecialTerms.TRAILING, 0),
            SelfTradePrevention.get((short) term(slot, SpecialTerms.SELF_TRADE, SelfTradePrevention.NULL_VAL.value())),
            PegPrice.get((short) term(slot, SpecialTerms.PEG_PRICE, PegPrice.NULL_VAL.value())),
            term(slot, SpecialTerms.PEG_OFFSET, 0), term(slot, SpecialTerms.PEG_LIMIT, NO_PRICE),
            legs.size() == 1 ? 0 : state.orderId(legs.get(0)), contingency(legs), hasRole(slot, OrderLists.PENDING),
            trigger(slot));
    }

    /**
     * {@return how an order depends on its position; NONE if the order is not live}
     *
     * @param orderId the exchange order id.
     */
    public PositionTie tie(final long orderId) {
        final int slot = state.findOrder(orderId);
        return slot == OrderSlab.NONE ? PositionTie.NONE : state.orders().specials().tie(slot);
    }

    private StopTrigger trigger(final int slot) {
        final SpecialTerms specials = state.orders().specials();
        return specials.has(slot, SpecialTerms.ON_MARK) ? StopTrigger.MARK
            : specials.has(slot, SpecialTerms.ON_INDEX) ? StopTrigger.INDEX : StopTrigger.LAST;
    }

    /**
     * Looks up the terms of a session and its default account.
     *
     * @param session a session that exists.
     * @param instrument the instrument, or 0 for the terms that apply where an instrument has none.
     * @return the terms.
     * @hidden
     */
    @Internal
    public TradingTerms tradingTerms(final int session, final int instrument) {
        return TradingTerms.of(state, session, instrument);
    }

    /**
     * Looks up the prices and further rules of an instrument.
     *
     * @param id the instrument id.
     * @return the details, or null if there is no such instrument.
     * @hidden
     */
    @Internal
    public ListingDetails listingDetails(final int id) {
        final Instrument found = state.instruments().find(id);
        if (found == null) {
            return null;
        }
        return new ListingDetails(found.lastPrice(), found.reference(), found.rules().entryBand(),
            found.rules().executionBand(), found.rules().maxOpenOrders(),
            (int) found.setting(KeyedSetting.MAX_ICEBERG_PARTS), limit(KeyedSetting.MAX_PARKED_ORDERS, found),
            found.lastTradeId(), limit(KeyedSetting.MAX_PEGGED_ORDERS, found),
            found.setting(KeyedSetting.CLOSING_ONLY) != 0);
    }

    private int limit(final KeyedSetting setting, final Instrument instrument) {
        return setting.since().isIn(state.logicVersion()) && instrument.setting(setting) < Integer.MAX_VALUE
            ? (int) instrument.setting(setting) : 0;
    }

    /**
     * Looks up the most live orders of an account (SHR-1).
     *
     * @param session the session whose default account is meant, or 0 for an account without a limit of its own.
     * @return the limit, or 0 if there is none.
     * @hidden
     */
    @Internal
    public int liveOrderLimit(final int session) {
        return limit(state.settings().liveOrders(accountKeyOf(session), state.limits().orders()));
    }

    /**
     * Looks up the most icebergs of an account (SHR-1).
     *
     * @param session the session whose default account is meant, or 0 for an account without a limit of its own.
     * @return the limit, or 0 if there is none.
     * @hidden
     */
    @Internal
    public int icebergLimit(final int session) {
        final KeyedSetting setting = KeyedSetting.MAX_ICEBERG_ORDERS;
        return limit(state.settings().of(setting, accountKeyOf(session), setting.usual()));
    }

    private int accountKeyOf(final int session) {
        return session == 0 ? Settings.EXCHANGE : state.sessions().find(session).account();
    }

    private int limit(final long share) {
        return state.has(Feature.ACCOUNT_SHARES) && share < Integer.MAX_VALUE ? (int) share : 0;
    }

    /**
     * {@return the retail customers}
     *
     * @hidden
     */
    @Internal
    public CustomerView customers() {
        return new CustomerView(state);
    }

    private long term(final int slot, final int word, final long otherwise) {
        final long value = state.slab().isAnyOf(slot, OrderSlab.SPECIAL)
            ? state.orders().specials().get(slot, word) : SpecialTerms.NONE;
        return value == SpecialTerms.NONE ? otherwise : value;
    }

    private boolean hasRole(final int slot, final int role) {
        return term(slot, SpecialTerms.ROLE, OrderLists.NO_ROLE) == role;
    }

    /** The slots of an order's list, the working leg first. */
    private List<Integer> legs(final int slot) {
        final List<Integer> legs = new ArrayList<>();
        for (int leg = slot; !legs.contains(leg); leg = (int) term(leg, SpecialTerms.NEXT_OF_LIST, slot)) {
            legs.add(leg);
        }
        legs.sort(Comparator.comparing((Integer leg) -> !hasRole(leg, OrderLists.WORKING))
            .thenComparingLong(state::orderId));
        return legs;
    }

    private Contingency contingency(final List<Integer> legs) {
        if (legs.size() > 1 && state.orders().specials().has(legs.get(1), SpecialTerms.EXIT)) {
            return Contingency.BRACKET;
        }
        return switch (legs.size()) {
            case 1 -> Contingency.NULL_VAL;
            case 2 -> hasRole(legs.get(0), OrderLists.WORKING) ? Contingency.OTO : Contingency.OCO;
            default -> Contingency.OTOCO;
        };
    }

    /**
     * Looks up an instrument.
     *
     * @param id the instrument id.
     * @return the instrument, or null if there is none.
     */
    public Listing instrument(final int id) {
        final Instrument found = state.instruments().find(id);
        if (found == null) {
            return null;
        }
        final Instrument.Filters filters = found.filters();
        return new Listing(id, found.state(), filters.tickSize(), filters.lotSize(), filters.minPrice(),
            filters.maxPrice(), filters.minQuantity(), filters.maxQuantity(), found.rules().minNotional(),
            asset(found.rules().baseAsset(), found.terms().base(), found),
            asset(found.rules().quoteAsset(), found.terms().quote(), found));
    }

    /**
     * Looks up a name (NAM-1).
     *
     * @param kind the kind of object.
     * @param id the object's id.
     * @return its name, or null if it has none.
     */
    public String name(final NameKind kind, final int id) {
        return state.directory().names(kind).nameOf(id);
    }

    /**
     * Looks up an object by its name (NAM-2).
     *
     * @param kind the kind of object.
     * @param name the name in any case; a symbol with or without its slash.
     * @return its id, or 0 if no object has the name.
     */
    public int id(final NameKind kind, final String name) {
        return state.directory().names(kind).idOf(name);
    }

    /**
     * Lists the objects that have a name.
     *
     * @param kind the kind of object.
     * @return their ids, in ascending order.
     */
    public List<Integer> named(final NameKind kind) {
        final List<Names.Entry> names = names(kind);
        final Integer[] ids = new Integer[names.size()];
        Arrays.setAll(ids, i -> names.get(i).id());
        return List.of(ids);
    }

    /**
     * {@return the names by ascending id, in constant time; immutable}
     *
     * @param kind the kind of object.
     * @hidden
     */
    @Internal
    public List<Names.Entry> names(final NameKind kind) {
        return state.directory().names(kind).all();
    }

    /** {@return a count that grows whenever a name changes in this engine object, for invalidating caches} */
    public long nameChanges() {
        return state.directory().nameChanges();
    }

    /** {@return all calendars, by id} */
    public List<TradingCalendar> calendars() {
        final List<TradingCalendar> all = new ArrayList<>();
        for (int id = 1; id <= DefineCalendar.MAX_ID; id++) {
            if (state.directory().calendars().find(id) != null) {
                all.add(calendar(id));
            }
        }
        return all;
    }

    /**
     * Looks up a calendar (CAL-1).
     *
     * @param id the calendar's id.
     * @return the calendar, or null if it is not defined.
     */
    public TradingCalendar calendar(final int id) {
        final Calendar found = state.directory().calendars().find(id);
        return found == null ? null : TradingCalendar.decode(found.definition(), found.holidays());
    }

    /**
     * Looks up the calendar that an instrument follows.
     *
     * @param instrument the instrument's id.
     * @return the calendar's id, or 0 if there is none.
     */
    public int calendarOf(final int instrument) {
        final Instrument found = state.instruments().find(instrument);
        return found == null ? 0 : state.directory().calendars().idOf(found);
    }

    /**
     * Returns the state that an instrument's calendar prescribes now. The actual state may differ (CAL-4).
     *
     * @param instrument the instrument's id.
     * @return the state, or null if the instrument has no calendar.
     */
    public InstrumentState calendarState(final int instrument) {
        final Calendar found = state.directory().calendars().find(calendarOf(instrument));
        return found == null ? null : found.stateAt(state.timeNs());
    }

    /** {@return a count that grows whenever the engine itself ends a connection, for example by revoking its key} */
    public long dismissedConnections() {
        return state.access().dismissals();
    }

    /**
     * {@return the number of listed instruments that limit neither iceberg parts nor parked orders}
     * @hidden
     */
    @Internal
    public int unlimitedInstruments() {
        return state.settings().unlimited();
    }

    private static Asset asset(final int id, final Ratio ratio, final Instrument of) {
        return new Asset(id, ratio.decimals(), of.terms().hasScale() ? ratio.multiplier() : 0, ratio.divisor());
    }

    /**
     * Checks whether an instrument's minimum notional also applies to market orders (SIZ-2).
     *
     * @param instrument the instrument id.
     * @return true if it does; false otherwise, or if there is no such instrument.
     */
    public boolean hasMinimumsOnMarket(final int instrument) {
        final Instrument found = state.instruments().find(instrument);
        return found != null && OrderLimits.has(found, OrderLimits.MINIMUMS_ON_MARKET);
    }

    /**
     * Returns all deposits of an asset less all withdrawals (AST-2).
     *
     * @param asset its id.
     * @return units of the asset. Before logic version 7 it is the sum of all balances.
     */
    public long outstanding(final int asset) {
        return state.ledger().assets().outstanding(asset);
    }

    /** {@return all instruments that have not been removed, in the order in which they were defined} */
    public List<Listing> instruments() {
        final List<Listing> all = new ArrayList<>();
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            if (!state.instruments().at(slot).isRemoved()) {
                all.add(instrument(state.instruments().at(slot).id()));
            }
        }
        return all;
    }

    /**
     * Looks up a session.
     *
     * @param id the session id.
     * @return the session's settings, or null if there is no such session.
     */
    public SessionTerms session(final int id) {
        final Session found = state.sessions().find(id);
        return found == null ? null : new SessionTerms(found.participant(), found.roles(),
            state.accounts().idOf(found.account()), found.clientIds() != null,
            found.disconnectPolicy() == DisconnectPolicy.KEEP ? -1 : found.graceNs(),
            found.deadMansSwitchNs() != 0);
    }

    /**
     * {@return the size of a session's window of client order ids; 0 if it has none or does not exist}
     *
     * @param session the session id.
     * @hidden
     */
    @Internal
    public int clientIdWindow(final int session) {
        final Session found = state.sessions().find(session);
        return found == null || found.clientIds() == null ? 0 : found.clientIds().size();
    }

    /**
     * Identifies the setting of a dead man's switch, for a GatewayRemark (DMS-2).
     *
     * @param session an existing session.
     * @return the due time that the switch was set to, without renewals of its lease; 0 if it is not set.
     * @hidden
     */
    @Internal
    public long switchDueNs(final int session) {
        return state.sessions().find(session).deadMansSwitchNs();
    }

    /**
     * {@return a session's market-maker protection in an instrument}
     *
     * @param session the session's id.
     * @param instrument the instrument's id.
     * @hidden
     */
    @Internal
    public ProtectionStatus protection(final int session, final int instrument) {
        return ProtectionStatus.of(state, session, instrument);
    }

    /**
     * Looks up a key that is defined in the log.
     *
     * @param participant the participant that owns the key.
     * @param name the name of the key's holder.
     * @return the key, or null if there is none.
     */
    public ParticipantKey key(final int participant, final String name) {
        return state.access().keys().find(participant, name);
    }

    /**
     * Checks whether a connection authenticated with a key, defined in the log, that has a given right.
     *
     * @param connection the connection id.
     * @param right the right to check.
     * @return true if the connection is open and its key has the right.
     */
    public boolean hasRight(final long connection, final KeyRight right) {
        final ParticipantKey key = state.access().keys().find(state.connections().keyOf(connection));
        return key != null && key.has(right);
    }

    /**
     * Visits every live order, in no particular order.
     *
     * @param consumer receives the orders and must not modify the engine.
     */
    public void forEachOrder(final Consumer<LiveOrder> consumer) {
        final OrderSlab slab = state.orders().slab();
        for (int slot = 0; slot < slab.used(); slot++) {
            if (slab.isLive(slot) && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN)) {
                consumer.accept(order(slab, slot));
            }
        }
    }

    /**
     * Visits the orders that show a quantity in one book, each side in the order of priority.
     *
     * @param instrument the id of an instrument that exists.
     * @param consumer receives each order.
     * @hidden
     */
    @Internal
    public void forEachShown(final int instrument, final Consumer<LiveOrder> consumer) {
        final OrderSlab slab = state.slab();
        final Book book = state.instruments().find(instrument).book();
        for (int slot = BookWalk.first(book); slot != OrderSlab.NONE; slot = BookWalk.after(book, slab, slot)) {
            final LiveOrder order = order(slab, slot);
            if (order.shown() > 0 && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN)) {
                consumer.accept(order);
            }
        }
    }

    /**
     * {@return an instrument's scale, tick table and auction rules, or null if it has the default ones}
     *
     * @param instrument the id of an instrument that exists.
     * @hidden
     */
    @Internal
    public InstrumentTermsDecoder terms(final int instrument) {
        final InstrumentTerms terms = state.instruments().find(instrument).terms();
        if (terms == InstrumentTerms.NONE) {
            return null;
        }
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[InstrumentTermsDecoder.ENCODED_LENGTH]);
        terms.encode(new InstrumentTermsEncoder().wrap(bytes, 0));
        return new InstrumentTermsDecoder().wrap(bytes, 0);
    }

    /**
     * {@return the decimal places of an asset, or -1 if it has not been defined}
     *
     * @param asset the asset id.
     * @hidden
     */
    @Internal
    public int decimals(final int asset) {
        return state.ledger().assets().decimals(asset);
    }

    LiveOrder order(final OrderSlab slab, final int slot) {
        final boolean isParked = slab.isAnyOf(slot, OrderSlab.PARKED) && slab.isAnyOf(slot, OrderSlab.SPECIAL);
        final SpecialTerms specials = state.orders().specials();
        final OrderType running = slab.isMarket(slot) ? OrderType.MARKET : OrderType.LIMIT;
        final boolean shows = !slab.isAnyOf(slot, OrderSlab.PARKED | OrderSlab.HIDDEN | OrderSlab.MARKET);
        return new LiveOrder(state.orderId(slot),
            slab.clientIdHigh(slot), slab.clientIdLow(slot), state.ownerOf(slot).id(),
            state.instruments().at(slab.instrument(slot)).id(), Side.get((short) slab.side(slot)),
            isParked ? OrderType.get((short) specials.get(slot, SpecialTerms.TYPE)) : running,
            TimeInForce.get((short) slab.timeInForce(slot)), slab.isMarket(slot) ? NO_PRICE : slab.price(slot),
            isParked ? specials.get(slot, SpecialTerms.STOP_PRICE) : NO_PRICE, slab.quantity(slot), slab.leaves(slot),
            shows ? state.orders().peak(slot) : 0);
    }
}
