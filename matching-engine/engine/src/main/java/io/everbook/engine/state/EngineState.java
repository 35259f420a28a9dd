package io.everbook.engine.state;

import io.everbook.api.FeePolicy;
import io.everbook.api.internal.Feature;
import io.everbook.engine.access.Access;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.Settings;
import io.everbook.engine.directory.Directory;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.policy.Policies;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.Ledger;
import io.everbook.engine.risk.OpenQuantities;
import io.everbook.engine.risk.Quotes;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Participants;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.session.SitePolicies;
import io.everbook.engine.session.SiteVersions;
import io.everbook.engine.table.Budget;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.work.PendingWork;

/**
 * The complete state of the engine: everything on which the events of the next command depend. This class holds the
 * tables, the limits and the logic version, and inherits the counters.
 */
public final class EngineState extends EngineCounters {
    /** The first version as counted in the hash and the snapshot, whichever version the exchange began with. */
    public static final int FIRST_LOGIC_VERSION = 1;

    private final Bounds bounds;
    private final int partition;
    private final int maxLogicVersion;
    private final Participants participants;
    private final Sessions sessions;
    private final Connections connections;
    private final Orders orders;
    private final OrderSlab slab;
    private final Instruments instruments;
    private final Accounts accounts;
    private final Quotes quotes = new Quotes();
    private final Settings settings = new Settings();
    private final Ledger ledger;
    private final Policies policies;
    private final transient OpenQuantities open;
    private final SiteVersions siteVersions = new SiteVersions();
    private final SitePolicies sitePolicies = new SitePolicies();
    private final ExtensionStates extensions = new ExtensionStates();
    private final Access access = new Access();
    private final GenerationHistory history = new GenerationHistory();
    private final transient DueTimes expiries = new DueTimes();
    private final DueTimes timers = new DueTimes();
    private final transient DueTimes indicatives = new DueTimes();
    private final Reopenings reopenings = new Reopenings(timers);
    private final transient UnplannedAuctions unplannedAuctions = new UnplannedAuctions();
    private final Directory directory;
    private final PendingWork work;
    private final transient Budget budget;
    private final WithdrawnOrders withdrawn = new WithdrawnOrders();
    private Limits limits;
    private boolean areLimitsRaised;
    private int logicVersion;

    /** Creates an empty state. An order slot is reused until its generation reaches the maximum. */
    public EngineState(final Bounds bounds, final int maxGeneration) {
        this(bounds, maxGeneration, Feature.NEWEST_VERSION);
    }

    /** The build's newest logic version is not part of the state; it only limits what the log may select. */
    public EngineState(final Bounds bounds, final int maxGeneration, final int maxLogicVersion) {
        this(bounds, maxGeneration, maxLogicVersion, Budget.EVENTS_PER_RECORD);
    }

    /** Tests use a smaller budget, so that work is interrupted often. */
    public EngineState(final Bounds bounds, final int maxGeneration, final int maxLogicVersion, final int events) {
        budget = new Budget(events);
        this.bounds = bounds;
        this.partition = bounds.partition();
        this.maxLogicVersion = maxLogicVersion;
        limits = Limits.of(bounds);
        participants = new Participants(bounds.maxParticipants());
        sessions = new Sessions(bounds.maxSessions(), timers, Timer.DEAD_MANS_SWITCH::of);
        connections = new Connections(bounds.maxConnections());
        orders = new Orders(bounds.maxOrders(), maxGeneration);
        slab = orders.slab();
        instruments = new Instruments(bounds.maxInstruments(), orders);
        directory = new Directory(instruments, timers, Timer.CALENDAR::of);
        work = new PendingWork(slab, instruments);
        accounts = new Accounts(bounds.maxAccounts());
        policies = new Policies(bounds.policies());
        ledger = new Ledger(slab, policies.risk());
        open = bounds.policies().risk().areIntegrators() ? new OpenQuantities() : null;
        logicVersion(bounds.logicVersion());
    }

    /** Adds the operator, which defines all other participants. A restored state gets it from the snapshot instead. */
    public EngineState withGenesis() {
        participants.add(Operator.PARTICIPANT);
        sessions.add(
            Operator.SESSION,
            Operator.PARTICIPANT,
            Role.RISK | Role.MARKET_OPS | Role.SYSTEM,
            Operator.WINDOW);
        return this;
    }

    /** {@return the initial limits and logic version} */
    public Bounds bounds() {
        return bounds;
    }

    /** {@return the current capacity limits, as the same object until they are raised} */
    public Limits limits() {
        return limits;
    }

    /** Until the limits are raised, the hash and the snapshot omit them, as those of older builds do. */
    public boolean areLimitsRaised() {
        return areLimitsRaised;
    }

    /** Applies the limits from a command or a snapshot. None may be below the current usage. */
    public void raiseLimits(final Limits raised) {
        limits = raised;
        areLimitsRaised = true;
        slab.bound(raised.orders());
        participants.bound(raised.participants());
        sessions.bound(raised.sessions());
        connections.bound(raised.connections());
        instruments.bound(raised.instruments());
        accounts.bound(raised.accounts());
    }

    /** {@return the participants defined so far, the operator's included} */
    public Participants participants() {
        return participants;
    }

    /** {@return the sessions by id, and by the slot that orders have} */
    public Sessions sessions() {
        return sessions;
    }

    /** {@return the connections that are open according to the log} */
    public Connections connections() {
        return connections;
    }

    /** {@return the live orders, and the ways to find them} */
    public Orders orders() {
        return orders;
    }

    /** {@return the terms of all orders by slot} */
    public OrderSlab slab() {
        return slab;
    }

    /** {@return the instruments with their books, by id, and by the slot that orders have} */
    public Instruments instruments() {
        return instruments;
    }

    /** {@return the accounts by id, and by the key that orders have} */
    public Accounts accounts() {
        return accounts;
    }

    /** {@return balances, fee rates, reserves and recent trades} */
    public Ledger ledger() {
        return ledger;
    }

    /** {@return the names and calendars} */
    public Directory directory() {
        return directory;
    }

    /** {@return the keyed settings} */
    public Settings settings() {
        return settings;
    }

    /** {@return the policies in force and their failures} */
    public Policies policies() {
        return policies;
    }

    public ExtensionStates extensions() {
        return extensions;
    }

    /** {@return the fee policy: always the same object, whichever policy it asks} */
    public FeePolicy fees() {
        return policies.fees();
    }

    /** Returns the failures of custom policies. */
    public PolicyFaults policyFaults() {
        return policies.faults();
    }

    /** Returns the accounts' open quantities, or null if no custom risk policy needs them. */
    public OpenQuantities open() {
        return open;
    }

    /** {@return market makers' quotes and protections, by session and instrument} */
    public Quotes quotes() {
        return quotes;
    }

    /** {@return the newest logic version that each site has reported} */
    public SiteVersions siteVersions() {
        return siteVersions;
    }

    /** {@return the policies that each site registers, as sites have reported} */
    public SitePolicies sitePolicies() {
        return sitePolicies;
    }

    /** {@return keys, quotas and approvals} */
    public Access access() {
        return access;
    }

    /** {@return the designated standby and the ends of generations} */
    public GenerationHistory succession() {
        return history;
    }

    /** {@return null where an instrument is neither in an outage nor in a plan} */
    public Reopening reopening(final Instrument instrument) {
        return reopenings.of(instrument);
    }

    /** Sets an instrument's reopening state and its timer. */
    public void reopening(final Instrument instrument, final Reopening now) {
        reopenings.set(instrument, now);
    }

    /** {@return a modification count for observers, which is not part of the state} */
    public long reopeningChanges() {
        return reopenings.changes();
    }

    /** {@return the auctions that monitoring reports} */
    public UnplannedAuctions unplannedAuctions() {
        return unplannedAuctions;
    }

    /** Returns the inclusive expiry times by order id, which are derived from the orders. */
    public DueTimes expiries() {
        return expiries;
    }

    /** When timers are due, by {@link Timer#of(int)}: made from sessions, instruments and keys. */
    public DueTimes timers() {
        return timers;
    }

    /** Sets the timer of an instrument's next test of prices, which waits while the instrument is frozen. */
    public void setPriceTimer(final Instrument instrument) {
        if (instrument.ownership() != null) {
            timers.set(Timer.PRICES.of(instrument.id()),
                instrument.isFrozen() ? DueTimes.NEVER : instrument.ownership().tests().dueNs());
        }
    }

    /** The same for indicative prices, which may be late. */
    public DueTimes indicatives() {
        return indicatives;
    }

    /** {@return the work that is running or left to later records} */
    public PendingWork work() {
        return work;
    }

    /** {@return what the current record may still do} */
    public Budget budget() {
        return budget;
    }

    /** {@return the time that circuit breakers go by: engine time, or the time at which a resumed task started} */
    public long taskTimeNs() {
        return work.taskTimeNs(timeNs());
    }

    /** Returns the deactivated orders whose owners have not been notified yet. */
    public WithdrawnOrders withdrawn() {
        return withdrawn;
    }

    /** {@return the newest rules that this build knows} */
    public int maxLogicVersion() {
        return maxLogicVersion;
    }

    /** Returns the logic version in force. */
    public int logicVersion() {
        return logicVersion;
    }

    /** Whether the logic version in force has a feature. */
    public boolean has(final Feature feature) {
        return feature.isIn(logicVersion);
    }

    /** Whether keys are part of the state, which applies only on sites. */
    public boolean areKeysState() {
        return has(Feature.KEYS) && isAmongSites();
    }

    /**
     * Whether the rules of sites apply to the current record. An embedded exchange stays in epoch 0, and sites continue
     * its journal with a new generation, so every replay changes the rules at the same record.
     */
    public boolean isAmongSites() {
        return bounds.amongSites() && (epoch() != 0 || !bounds.beganStandalone());
    }

    /** Returns the logic version as the hash and the snapshot count it: from 1, whatever the initial version is. */
    public int countedLogicVersion() {
        return logicVersion - bounds.logicVersion() + FIRST_LOGIC_VERSION;
    }

    /** Sets the logic version in force. */
    public void logicVersion(final int version) {
        logicVersion = version;
        budget.limit(has(Feature.BOUNDED_WORK));
        work.bindsTakers(has(Feature.EARLY_CANCELS));
        policies.faults().logicVersion(version);
        ledger.checkAmounts(has(Feature.CHECKED_AMOUNTS));
        ledger.shareRequestMemory(has(Feature.ACCOUNT_SHARES));
        if (has(Feature.RISING_ORDER_IDS) && slab.nextNumber() == 0) {
            final long first = OrderId.of(0, slab.used(), 1);
            slab.numberFrom(first, first);
        }
        if (open != null) {
            open.cap(has(Feature.BOUNDED_WORK));
        }
    }

    /** The id under which the next peak of an iceberg shows: no order id has its topmost bit (ICE-1). */
    public long takeDisplayId() {
        return Long.MIN_VALUE | (long) partition << 48 | takeDisplayNumber();
    }

    /** {@return the session that entered a live order} */
    public Session ownerOf(final int order) {
        return sessions.at(slab.session(order));
    }

    /** {@return the instrument of a live order} */
    public Instrument instrumentOf(final int order) {
        return instruments.at(slab.instrument(order));
    }

    /** {@return an order's exchange id} */
    public long orderId(final int order) {
        return OrderId.of(partition, 0, 0) + slab.number(order);
    }

    /** The live order of an exchange order id, or {@link OrderSlab#NONE}. */
    public int findOrder(final long orderId) {
        return slab.find(orderId - OrderId.of(partition, 0, 0));
    }

    /** {@return the session of the order in a row} */
    public Session ownerOfRow(final long row) {
        return sessions.at(OrderRow.session(row));
    }

    /** {@return the exchange id of the order in a row} */
    public long orderIdOf(final long row) {
        return OrderId.of(partition, 0, 0) + OrderRow.number(row);
    }
}
