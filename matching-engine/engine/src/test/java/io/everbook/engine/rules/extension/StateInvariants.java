package io.everbook.engine.rules.extension;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Listing;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.Posting;
import io.everbook.engine.Postings;
import io.everbook.engine.VenueView;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;

/** Recounts the engine's money, reserves, positions and order sums after each record. */
final class StateInvariants {
    private static final Set<InstrumentState> MATCHING =
        EnumSet.of(InstrumentState.CONTINUOUS, InstrumentState.LIMIT_ONLY, InstrumentState.POST_ONLY);
    private static final Set<OrderType> RUNNING = EnumSet.of(OrderType.LIMIT, OrderType.MARKET, OrderType.PEGGED);

    private final MatchingEngine engine;
    private final boolean isSpot;
    private final Postings postings;
    private final HonestExtension honest;
    private final Map<List<Integer>, Long> posted = new HashMap<>();
    private boolean isFault;

    private record Order(VenueView.LiveOrder live, VenueView.OrderDetails details) {
        boolean isParked() {
            return details.isPendingLeg() || !RUNNING.contains(live.type());
        }

        boolean hasLimit() {
            return live.price() != VenueView.NO_PRICE;
        }
    }

    StateInvariants(final MatchingEngine engine, final boolean isSpot) {
        this.engine = engine;
        this.isSpot = isSpot;
        postings = engine.money().recordPostings();
        honest = (HonestExtension) engine.extensions().find(HonestExtension.ID);
        engine.money().forEachBalance(
            (account, asset, balance, reserved) -> posted.put(List.of(account, asset), balance));
    }

    void check(final List<DecodedEvent> events) {
        isFault = events.stream().anyMatch(event -> event.is("PolicyFailed"));
        final List<Order> orders = new ArrayList<>();
        engine.venue().forEachOrder(order -> orders.add(new Order(order, engine.venue().details(order.orderId()))));
        checkMoney();
        for (int account = 1; account <= HostileFlow.ACCOUNTS; account++) {
            final List<Order> own = ofAccount(orders, account);
            checkReserve(account, BUY, own);
            checkReserve(account, SELL, own);
            Violation.unless(honest.get(account) == engine.position(account, HostileFlow.HONEST),
                "each trade is settled once", account);
        }
        IntStream.rangeClosed(1, HostileFlow.INSTRUMENTS).filter(id -> honest.host().listing(id) != null).forEach(
            id -> checkInstrument(id, orders.stream().filter(order -> order.live.instrument() == id).toList()));
    }

    private void checkMoney() {
        postings.drain(posting -> {
            if (posting.book() == Posting.Book.ACCOUNT) {
                posted.merge(List.of(posting.account(), posting.asset()), posting.amount(), Math::addExact);
            }
        });
        final long[] sums = new long[HostileFlow.BASE + 1];
        engine.money().forEachBalance((account, asset, balance, reserved) -> {
            sums[asset] += balance;
            Violation.unless(balance == posted.getOrDefault(List.of(account, asset), 0L),
                "postings explain balances", account, asset);
            Violation.unless(account <= 0 || balance == 0 || honest.host().isAccount(account),
                "closed accounts are empty", account);
        });
        for (int asset = 1; asset < sums.length; asset++) {
            Violation.unless(sums[asset] == engine.venue().outstanding(asset), "money is conserved", asset);
            Violation.unless(engine.balance(ExtensionIds.account(HostileExtension.ID, ExtensionIds.FUND), asset) >= 0,
                "the fund is not overdrawn", asset);
        }
        Violation.unless(engine.balance(HonestExtension.FUND, HostileFlow.QUOTE) == honest.trades(),
            "others' accounts are untouched");
    }

    /** The reserve of a buy without a limit depends on the past, so the recount is then a lower bound. */
    private void checkReserve(final int account, final Side side, final List<Order> orders) {
        final Map<Long, Long> byList = new HashMap<>();
        boolean isExact = true;
        for (final Order order : orders) {
            if (isSpot && order.live.side() == side && !order.details.isPendingLeg()
                && !engine.extensions().clears(order.live.instrument())) {
                isExact &= side == SELL || order.hasLimit();
                byList.merge(order.details.listId() == 0 ? order.live.orderId() : order.details.listId(),
                    side == SELL ? order.live.leaves() : cost(order), Math::max);
            }
        }
        final int asset = side == BUY ? HostileFlow.QUOTE : HostileFlow.BASE;
        final long expected = byList.values().stream().reduce(engine.money().held(account, asset), Long::sum);
        final long actual = engine.reserved(account, asset);
        Violation.unless(isExact ? actual == expected : actual >= expected, "reserves", account, expected, actual);
    }

    private static long cost(final Order order) {
        final long value = order.hasLimit() ? order.live.price() * order.live.leaves() : 0;
        return value == 0 || order.live.session() == Driver.OPERATOR
            ? value : value - Math.floorDiv(-value * HostileFlow.TAKER_RATE, 1_000_000) + 1;
    }

    private void checkInstrument(final int id, final List<Order> orders) {
        final Listing listing = honest.host().listing(id);
        long net = 0;
        for (int account = 1; account <= HostileFlow.ACCOUNTS; account++) {
            final long position = engine.position(account, id);
            net += position;
            Violation.unless(position == 0 || !listing.isRemoved(), "removed instruments have no positions", id);
            if (engine.extensions().clears(id)) {
                checkSums(listing, account, ofAccount(orders, account));
            }
        }
        Violation.unless(net == 0, "positions sum to zero", id, net);
        if (listing.isRemoved() || listing.isBusy() || !MATCHING.contains(listing.state())) {
            return;
        }
        Violation.unless(prices(orders, BUY).max().orElse(0) < prices(orders, SELL).min().orElse(Long.MAX_VALUE),
            "books are not crossed", id);
        Violation.unless(!isFault || engine.extensions().ownerOf(id) != HostileExtension.ID, "a fault halts", id);
        for (final Order order : orders) {
            final long position = engine.position(order.details.account(), id);
            Violation.unless(!order.details.isReduceOnly() || order.isParked()
                || order.live.leaves() <= (order.live.side() == SELL ? position : -position), "reduce-only", order);
        }
    }

    private void checkSums(final Listing listing, final int account, final List<Order> orders) {
        final int pending = listing.orderCount(account) - orders.size();
        Violation.unless(pending == 0 || pending > 0 && engine.nextDueNs() <= engine.timeNs(), "order count", account);
        for (final Side side : List.of(BUY, SELL)) {
            long quantity = listing.openQuantity(account, side);
            long value = listing.openValue(account, side);
            long atMarket = 0;
            for (final Order order : orders) {
                if (order.live.side() == side && !order.isParked() && !order.details.isReduceOnly()) {
                    quantity -= order.hasLimit() ? order.live.leaves() : 0;
                    value -= order.hasLimit() ? order.live.leaves() * order.live.price() : 0;
                    atMarket += order.hasLimit() ? 0 : order.live.leaves();
                }
            }
            // A market order counts in an auction, at the band of that time, but not while it runs.
            Violation.unless((listing.isBusy() ? quantity >= 0 && quantity <= atMarket : quantity == atMarket)
                && (value == 0 || quantity > 0), "order sums", account, side, quantity, value);
        }
    }

    private static LongStream prices(final List<Order> orders, final Side side) {
        return orders.stream().filter(order -> order.live.side() == side && !order.isParked())
            .mapToLong(order -> order.live.price());
    }

    private static List<Order> ofAccount(final List<Order> orders, final int account) {
        return orders.stream().filter(order -> order.details.account() == account).toList();
    }
}
