package io.everbook.engine.extension.host;

import io.everbook.api.EverbookException;
import io.everbook.api.extension.EventWriter;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Listing;
import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Table;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.IdIndex;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.ExtensionEventEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** One instance of an extension, and its access to the engine. Each method validates before it changes anything. */
public final class Host implements ExtensionHost {
    private final EngineState state;
    private final ExtensionState stored;
    private final String name;
    private final Transaction transaction;
    private final Requests requests;
    private final ExtensionPostings postings;
    private final IdIndex listingIndex = new IdIndex();
    private final List<ListingView> listings = new ArrayList<>();
    private ExtensionFactory factory;
    private Extension instance;
    private EverbookException failure;
    private boolean isInstalled;
    private long yieldedAt;
    private long timerRecord;

    Host(
        final EngineState state,
        final ExtensionState stored,
        final String name,
        final Transaction transaction,
        final Requests requests) {
        this.state = state;
        this.stored = stored;
        this.name = name;
        this.transaction = transaction;
        this.requests = requests;
        postings = new ExtensionPostings(state, stored);
    }

    Extension create(final ExtensionFactory factory) {
        this.factory = factory;
        instance = factory.create(this);
        return instance;
    }

    /** Until then, a fault concerns only this instance and not the version that it is to replace. */
    void install() {
        isInstalled = true;
    }

    /** {@return the integrator's object} */
    public Extension instance() {
        return instance;
    }

    public ExtensionFactory factory() {
        return factory;
    }

    public ExtensionState stored() {
        return stored;
    }

    /** {@return whether the instance is no longer called} */
    public boolean hasFailed() {
        return isInstalled ? stored.hasFailed() : failure != null;
    }

    /** Disables the instance. */
    public void fail(final Throwable cause) {
        if (!hasFailed()) {
            failure = Faults.describe("the extension '" + name + "' failed", cause);
        }
        if (isInstalled) {
            stored.fail();
        }
    }

    /** {@return the fault that has not been reported yet, or null} */
    public EverbookException takeFailure() {
        final EverbookException taken = failure;
        failure = null;
        return taken;
    }

    /** {@return whether a timer is to run in this record} */
    public boolean hasDueTimer() {
        return stored.timers().firstNs() <= Math.min(timeNs(), NEVER - 1) && yieldedAt != sequence() && !hasFailed();
    }

    /** Whether an account's position in an asset depends on the extension. */
    boolean hasPositionIn(final int account, final int asset) {
        return postings.hasPositionIn(account, asset);
    }

    @Override
    public long timeNs() {
        return state.timeNs();
    }

    @Override
    public long sequence() {
        return state.sequence();
    }

    @Override
    public int logicVersion() {
        return state.logicVersion();
    }

    @Override
    public Table table(final long id, final int columns) {
        return stored.tables().open(id, columns);
    }

    @Override
    public Listing listing(final int id) {
        if (listingIndex.find(id) == IdIndex.MISSING) {
            if (state.instruments().ofId(id) == null) {
                return null;
            }
            listings.add(new ListingView(state, state.instruments().ofId(id), transaction));
            listingIndex.put(id, listings.size() - 1);
        }
        return listings.get(listingIndex.find(id));
    }

    @Override
    public boolean isAccount(final int account) {
        return state.accounts().keyOf(account) != Accounts.NONE;
    }

    @Override
    public boolean isEnabled(final int account) {
        return isAccount(account) && state.accounts().isEnabled(state.accounts().keyOf(account));
    }

    @Override
    public long available(final int account, final int asset) {
        return asset > 0 ? state.ledger().balances().available(account, asset) : 0;
    }

    @Override
    public long balance(final int account, final int asset) {
        return asset > 0 ? state.ledger().balances().balance(account, asset) : 0;
    }

    @Override
    public boolean awaitsChannels() {
        return state.ledger().custody().closedChannels() > 0;
    }

    @Override
    public void post(
        final int from, final int to, final int asset, final long amount, final Purpose purpose, final int instrument) {
        transaction.require(this, Transaction.Access.EFFECTS);
        Objects.requireNonNull(purpose, "the purpose is null");
        if (amount > 0) {
            postings.post(from, to, asset, amount, purpose, ownOrNone(instrument));
        } else if (amount < 0) {
            postings.post(to, from, asset, Math.negateExact(amount), purpose, ownOrNone(instrument));
        }
    }

    @Override
    public void schedule(final long key, final long timeNs) {
        transaction.require(this, Transaction.Access.TABLES);
        stored.timers().set(key, Math.max(timeNs, timeNs()));
    }

    /** Notes that the current record's command is TimeAdvanced. */
    public void onTimerRecord() {
        timerRecord = state.sequence();
    }

    @Override
    public boolean isTimerRecord() {
        return timerRecord == state.sequence();
    }

    @Override
    public void yieldRecord() {
        transaction.require(this, Transaction.Access.TABLES);
        yieldedAt = sequence();
    }

    @Override
    public EventWriter publish(final Audience audience, final int eventType, final int account, final int instrument) {
        transaction.require(this, Transaction.Access.EFFECTS);
        final boolean isAddressed = audience == Audience.ACCOUNT ? isAccount(account)
            : account == 0 && (audience == Audience.PUBLIC || audience == Audience.OPERATOR);
        if (!isAddressed || eventType < 1 || eventType > ExtensionEventEncoder.eventTypeMaxValue()) {
            throw new IllegalArgumentException(
                "an event of type " + eventType + " cannot have the audience " + audience + " and account " + account);
        }
        return transaction.events()
            .add(stored.id(), audience, eventType, state.accounts().keyOf(account), ownOrNone(instrument));
    }

    @Override
    public Reason own(final int instrument, final boolean clears) {
        return requests().own(stored, state.instruments().find(instrument), clears);
    }

    @Override
    public void setPrices(final int instrument, final long mark, final long index) {
        requests().setPrices(owned(instrument), mark, index);
    }

    @Override
    public void cancelOrders(final int account, final int instrument, final EndReason reason) {
        requests().cancelOrders(owned(instrument), account, reason);
    }

    @Override
    public Reason enterOrder(
        final int account,
        final int instrument,
        final Side side,
        final long price,
        final long quantity,
        final TimeInForce timeInForce,
        final int tag) {
        return requests().enterOrder(owned(instrument), account, side, price, quantity, timeInForce, tag);
    }

    @Override
    public Reason forceOrder(
        final int account,
        final int instrument,
        final Side side,
        final long price,
        final long quantity,
        final TimeInForce timeInForce,
        final int tag) {
        return requests().forceOrder(owned(instrument), account, side, price, quantity, timeInForce, tag);
    }

    @Override
    public Reason bookTrade(
        final int buyer, final int seller, final int instrument, final long price, final long quantity, final int tag) {
        return requests().bookTrade(owned(instrument), buyer, seller, price, quantity, tag);
    }

    private Requests requests() {
        transaction.require(this, Transaction.Access.REQUESTS);
        return requests;
    }

    private int ownOrNone(final int instrument) {
        return instrument == 0 ? 0 : owned(instrument).id();
    }

    private Instrument owned(final int id) {
        final Instrument instrument = state.instruments().ofId(id);
        if (instrument == null || (instrument.ownership() == null
            ? !requests.claims(instrument) : instrument.ownership().extension() != stored.id())) {
            throw new IllegalArgumentException("the extension does not own instrument " + id);
        }
        return instrument;
    }
}
