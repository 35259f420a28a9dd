package io.everbook.feed;

import io.everbook.api.EverbookException;
import io.everbook.orders.OrderChange;
import io.everbook.orders.OrderTracker;
import io.everbook.protocol.AuctionStage;
import io.everbook.protocol.Audience;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.IndicativePriceDecoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentRemovedDecoder;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderInstructionsDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.TradeBustedDecoder;
import io.everbook.protocol.UncrossedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maintains the publisher's displayed books from the events of journal records.
 *
 * <p>A plain order that was accepted, or amended with loss of priority, is displayed only after it has matched: its
 * trades come first, and then the remainder joins its level. A special order is displayed by OrderDisplayed. Hidden
 * orders, untriggered stops and market orders in an auction are not displayed.
 */
final class BookKeeper extends OrderTracker {
    private final Int2ObjectHashMap<InstrumentFeed> byId = new Int2ObjectHashMap<>();
    private final List<InstrumentFeed> instruments = new ArrayList<>();
    private final Map<Integer, AssetFacts> assets = new TreeMap<>();
    private final IncomingOrder incoming = new IncomingOrder();
    private final PublicEvents publicEvents = new PublicEvents();
    private final BookChanges changes;
    private long sequence;
    private long timeNs;
    private int acceptedTemplate;

    BookKeeper(final BookChanges changes) {
        this.changes = changes;
    }

    List<InstrumentFeed> instruments() {
        return instruments;
    }

    InstrumentFeed find(final int instrument) {
        return byId.get(instrument);
    }

    void add(final InstrumentFeed feed) {
        byId.put(feed.facts().id(), feed);
        instruments.add(feed);
    }

    Map<Integer, AssetFacts> assets() {
        return assets;
    }

    void defineAsset(final int id, final int decimals) {
        assets.put(id, new AssetFacts(id, asset(id).name(), decimals));
        if (!asset(id).name().isEmpty()) {
            changes.asset(asset(id));
        }
    }

    private AssetFacts asset(final int id) {
        return assets.getOrDefault(id, AssetFacts.unknown(id));
    }

    /** The names of participants and accounts are not public. A removed instrument's name needs no message. */
    @Override
    public void onNameChanged(final NameChangedDecoder event) {
        final int id = event.id();
        if (event.kind() == NameKind.INSTRUMENT && byId.containsKey(id)) {
            feed(id).facts().symbol(event.name());
            changes.symbol(feed(id));
        } else if (event.kind() == NameKind.ASSET) {
            assets.put(id, new AssetFacts(id, event.name(), asset(id).decimals()));
            changes.asset(asset(id));
        }
    }

    PublicEvents publicEvents() {
        return publicEvents;
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        if (event.audience() == Audience.PUBLIC) {
            final DirectBuffer message = publicEvents.encode(event);
            changes.extensionEvent(message);
            if (event.instrument() == 0 || byId.containsKey(event.instrument())) {
                publicEvents.keep(message, 0);
            }
        }
    }

    RecentTrades trades() {
        return changes.trades();
    }

    void begin(final long newSequence, final long newTimeNs) {
        sequence = newSequence;
        timeNs = newTimeNs;
        acceptedTemplate = 0;
    }

    /** Whether the record's command has this template, and was answered with CommandAccepted. */
    boolean hasAccepted(final int template) {
        return acceptedTemplate == template;
    }

    @Override
    public void onCommandAccepted(final CommandAcceptedDecoder event) {
        acceptedTemplate = event.commandTemplate();
    }

    void end() {
        incoming.join(changes);
        changes.endRecord();
    }

    @Override
    public void onInstrumentDefined(final InstrumentDefinedDecoder event) {
        final InstrumentFeed known = byId.get(event.instrument());
        final InstrumentFeed feed = known == null ? new InstrumentFeed(event.instrument()) : known;
        feed.facts().define(event);
        changes.define(feed);
        if (known == null) {
            add(feed);
            feed.facts().state(event.state(), StateReason.DEFINED);
            changes.state(feed);
        }
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        feed.facts().define(event.terms());
        changes.define(feed);
    }

    @Override
    public void onInstrumentRemoved(final InstrumentRemovedDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        incoming.joinIfRequested(changes);
        publicEvents.forget(event.instrument());
        byId.remove(event.instrument());
        instruments.remove(feed);
        changes.remove(feed);
    }

    @Override
    public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        final StateReason reason = event.reason();
        incoming.joinIfRequested(changes);
        feed.facts().state(event.state(), reason == StateReason.NOT_TOLD ? StateReason.OPERATOR : reason);
        changes.state(feed);
    }

    @Override
    public void onUncrossed(final UncrossedDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        feed.facts().auction()
            .set(AuctionStage.UNCROSSED, event.price(), event.quantity(), event.imbalance());
        changes.auction(feed);
    }

    @Override
    public void onIndicativePrice(final IndicativePriceDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        feed.facts().auction()
            .set(AuctionStage.INDICATIVE, event.price(), event.quantity(), event.imbalance());
        changes.auction(feed);
    }

    /** Only the operator's event is used. The events of the two sides add nothing. */
    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        final InstrumentFeed feed = byId.get(event.instrument());
        if (event.orderId() == 0 && feed != null) {
            changes.correct(feed, event);
        }
    }

    @Override
    protected void onChange(final OrderChange change) {
        switch (change.kind()) {
            case NEW, AMENDED -> enter(change);
            // The previous taker's run has ended.
            case TRIGGERED -> incoming.join(changes);
            case TRADE, PREVENTED -> match(change);
            default -> end(change.instrument(), change.orderId());
        }
    }

    private void enter(final OrderChange change) {
        incoming.join(changes);
        final InstrumentFeed feed = feed(change.instrument());
        if (change.kind() == ExecType.NEW) {
            incoming.enter(feed, change);
        } else if (change.losesPriority()) {
            remove(feed, change.orderId());
            incoming.enter(feed, change);
        } else {
            showAtMost(feed, change);
        }
    }

    private void match(final OrderChange change) {
        final InstrumentFeed feed = feed(change.instrument());
        switch (change.liquidity()) {
            case TAKER -> {
                if (change.kind() == ExecType.TRADE) {
                    changes.trade(feed, timeNs, change.fill(), change.side());
                }
                take(feed, change.orderId(), change.leavesOr(0));
            }
            case MAKER -> showLess(feed, change.orderId(), change.lastQuantity(), change.tradeId());
            default -> {
                if (change.side() == Side.BUY) {
                    changes.trade(feed, timeNs, change.fill(), Side.NULL_VAL);
                }
                showAtMost(feed, change);
            }
        }
    }

    /** Marks a special order, which is displayed only by its own OrderDisplayed events. */
    @Override
    public void onOrderInstructions(final OrderInstructionsDecoder event) {
        if (incoming.is(event.orderId())) {
            incoming.clear();
        }
    }

    /** An interrupted taker shows only if a later OrderDisplayed says so. */
    @Override
    public void onMatchingPaused(final MatchingPausedDecoder event) {
        if (incoming.is(event.orderId())) {
            incoming.clear();
        }
    }

    @Override
    public void onOrderDisplayed(final OrderDisplayedDecoder event) {
        final InstrumentFeed feed = feed(event.instrument());
        requireNotShown(feed, event.orderId());
        changes.add(feed, event.orderId(), event.header().executionId(), event.side(), event.price(), event.quantity());
    }

    /** The instrument may already be removed, and the order may never have been displayed. */
    private void end(final int instrument, final long orderId) {
        if (incoming.is(orderId)) {
            incoming.clear();
        } else if (byId.containsKey(instrument)) {
            remove(byId.get(instrument), orderId);
        }
    }

    private void remove(final InstrumentFeed feed, final long orderId) {
        final int order = feed.orders().find(orderId);
        if (order != OrderBook.NONE) {
            changes.remove(feed, order, 0);
        }
    }

    private void take(final InstrumentFeed feed, final long orderId, final long leaves) {
        if (incoming.is(orderId)) {
            incoming.leaves(leaves);
        } else {
            requireNotShown(feed, orderId);
        }
    }

    private void showLess(final InstrumentFeed feed, final long orderId, final long quantity, final long tradeId) {
        final int order = feed.orders().find(orderId);
        if (order != OrderBook.NONE) {
            final long left = feed.orders().quantity(order) - quantity;
            if (left < 0) {
                throw fault("order " + orderId + " cannot be reduced by " + quantity + ", because it displays " + (left
                    + quantity));
            }
            changes.show(feed, order, left, tradeId);
        }
    }

    private void showAtMost(final InstrumentFeed feed, final OrderChange change) {
        final int order = feed.orders().find(change.orderId());
        if (order != OrderBook.NONE) {
            changes.show(feed, order, Math.min(feed.orders().quantity(order), change.leavesOr(0)), change.tradeId());
        }
    }

    private InstrumentFeed feed(final int instrument) {
        final InstrumentFeed feed = byId.get(instrument);
        if (feed == null) {
            throw fault("instrument " + instrument + " was never defined");
        }
        return feed;
    }

    private void requireNotShown(final InstrumentFeed feed, final long orderId) {
        if (feed.orders().find(orderId) != OrderBook.NONE) {
            throw fault("order " + orderId + " is already in the book, so it cannot be an incoming order or be added");
        }
    }

    private EverbookException fault(final String what) {
        return new EverbookException("market data ends before sequence " + sequence + ": according to the earlier"
            + " records, " + what + ". Restart from the journal's first record, or from a saved state of this journal");
    }
}
