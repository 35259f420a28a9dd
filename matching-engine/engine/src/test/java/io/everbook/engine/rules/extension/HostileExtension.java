package io.everbook.engine.rules.extension;

import io.everbook.api.extension.BookCursor;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Debit;
import io.everbook.api.extension.EventWriter;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Listing;
import io.everbook.api.extension.OrderReport;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.LangUtil;

import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;

/**
 * Misuses the host in every call, but deterministically. Its choices depend only on the seed, the time, the arguments
 * and its tables. The objects that it keeps in fields are used, but their results are discarded.
 */
final class HostileExtension implements Extension {
    static final int ID = 100;
    /** The one command that behaves well. It owns its instrument, and clears it if the first value is 1. */
    static final int OWN = 0;

    private static final long[] EXTREMES = {0, -1, 1, 65_535, Integer.MAX_VALUE, Integer.MIN_VALUE, 1L << 40, 1L << 56,
        1L << 61, (1L << 62) - 1, 1L << 62, -(1L << 62), Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE};
    private static final int KINDS = 16;

    private final ExtensionHost host;
    private final long seed;
    private final int faultOdds;
    private final int extremeOdds;
    private final Map<String, Runnable> kept = new TreeMap<>();
    private SplittableRandom random;

    HostileExtension(final ExtensionHost host, final long seed) {
        this.host = host;
        this.seed = seed;
        random = new SplittableRandom(seed).split();
        faultOdds = 100 << random.nextInt(7);
        extremeOdds = 8 << random.nextInt(6);
        misuseOutsideACall();
    }

    /** No use may have an effect, so the twin engine is spared them. */
    void misuseOutsideACall() {
        kept.values().forEach(HostileExtension::swallow);
        swallow(() -> use(random.nextInt(KINDS)));
    }

    @Override
    public Role roleFor(final int commandType) {
        if (commandType == OWN) {
            return Role.MARKET_OPS;
        }
        misbehave(1, commandType);
        return oneIn(20) ? any(Role.values()) : Role.TRADER;
    }

    @Override
    public Reason onCommand(final CommandView command) {
        if (command.type() == OWN) {
            return host.own(command.instrument(), command.value(0) == 1);
        }
        misbehave(2, command.value(0));
        kept.put("command", () -> command.value(0));
        swallow(() -> remember(command.value((int) number(0, 60))));
        for (int i = random.nextInt(4); i > 0; i--) {
            swallow(() -> request(random.nextInt(7)));
        }
        return reason();
    }

    @Override
    public void onTimer(final long key) {
        misbehave(3, key);
    }

    @Override
    public void onActivation() {
        misbehave(4, 0);
    }

    @Override
    public Reason checkOrder(final OrderView order) {
        misbehave(5, Objects.hash(order.account(), order.quantity(), order.value(), order.fee(),
            order.replacedQuantity(), order.replacedValue(), order.isParked(), order.isReduceOnly()));
        kept.put("order", order::value);
        return reason();
    }

    @Override
    public Verdict checkTrade(final TradeView trade) {
        misbehave(6, hash(trade));
        kept.put("trade", () -> hash(trade));
        if (oneIn(faultOdds)) {
            return null;
        }
        return oneIn(5) ? Verdict.values()[random.nextInt(Verdict.values().length)] : Verdict.TRADE;
    }

    @Override
    public void onTrade(final TradeView trade) {
        misbehave(7, hash(trade));
    }

    @Override
    public Reason checkCorrection(final TradeView trade) {
        misbehave(8, hash(trade));
        return reason();
    }

    @Override
    public void onOrdersEnded(final int account, final int instrument) {
        misbehave(9, Objects.hash(account, instrument));
    }

    @Override
    public boolean mayOpen(final int instrument) {
        misbehave(10, instrument);
        return !oneIn(5);
    }

    @Override
    public boolean mayJoinUncross(final int account, final int instrument) {
        misbehave(11, Objects.hash(account, instrument));
        return !oneIn(8);
    }

    @Override
    public void onStateChange(final int instrument) {
        misbehave(12, instrument);
    }

    @Override
    public void onOutage(final int instrument) {
        misbehave(13, instrument);
    }

    @Override
    public Reason checkInstrument(final int instrument) {
        misbehave(14, instrument);
        return reason();
    }

    @Override
    public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
        misbehave(15, Objects.hash(debit.ordinal(), account, asset, amount));
        return reason();
    }

    @Override
    public Reason onAccountClose(final int account) {
        misbehave(16, account);
        return reason();
    }

    @Override
    public void onOrderEntered(final OrderReport report) {
        onReport(17, report);
    }

    @Override
    public void onOrderRejected(final OrderReport report) {
        onReport(18, report);
    }

    @Override
    public void onOrderFilled(final OrderReport report) {
        onReport(19, report);
    }

    @Override
    public void onOrderClosed(final OrderReport report) {
        onReport(20, report);
    }

    private void onReport(final int call, final OrderReport report) {
        final long hash = Objects.hash(report.orderId(), report.account(), report.instrument(), report.tag(),
            report.price(), report.quantity(), report.rejectReason().value(), report.endReason().value());
        remember(hash);
        misbehave(call, hash);
    }

    private void misbehave(final int call, final long argument) {
        random = new SplittableRandom(Objects.hash(seed, host.timeNs(), call, argument));
        if (oneIn(8)) {
            kept.values().forEach(HostileExtension::swallow);
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            final int kind = random.nextInt(KINDS);
            if (oneIn(faultOdds)) {
                use(kind);
            }
            for (int repeats = oneIn(200) ? 100 : 1; repeats > 0; repeats--) {
                swallow(() -> use(kind));
            }
        }
        if (oneIn(call == 7 ? faultOdds / 8 : faultOdds)) {
            LangUtil.rethrowUnchecked(oneIn(2) ? new Exception("hostile") : new ArithmeticException("hostile"));
        }
    }

    private void use(final int kind) {
        switch (kind) {
            case 7, 8 -> host.post(holder(), holder(), (int) number(1, 3), number(-500, 500),
                usually(Purpose.PROFIT, Purpose.values()), oneIn(2) ? 0 : instrument());
            case 9 -> host.schedule(number(0, 50), oneIn(100) ? number(0, 1) : host.timeNs() + number(1, 1L << 30));
            case 10 -> publish();
            case 11, 12 -> write();
            case 13 -> read(host.listing(instrument()));
            case 14 -> remember(host.available(holder(), (int) number(1, 3)) + (host.isAccount(holder()) ? 1 : 0));
            case 15 -> host.yieldRecord();
            default -> request(kind);
        }
    }

    private void request(final int kind) {
        switch (kind) {
            case 0 -> host.enterOrder(account(), instrument(), side(), 5 * number(16, 25), 2 * number(1, 20),
                usually(oneIn(2) ? TimeInForce.IOC : TimeInForce.GTC, TimeInForce.values()), (int) number(1, 4));
            case 1 -> host.forceOrder(account(), instrument(), side(), 5 * number(16, 25), 2 * number(1, 20),
                usually(oneIn(2) ? TimeInForce.IOC : TimeInForce.GTC, TimeInForce.values()), (int) number(1, 4));
            case 2 -> host.bookTrade(
                account(), account(), instrument(), number(80, 120), 2 * number(1, 20), (int) number(1, 4));
            case 3 -> host.cancelOrders(account(), instrument(), usually(EndReason.LIQUIDATION, EndReason.values()));
            case 4, 5 -> host.setPrices(instrument(), number(85, 115), number(85, 115));
            default -> {
                final int instrument = instrument();
                host.own(instrument == HostileFlow.SPOT ? 0 : instrument, oneIn(2));
            }
        }
    }

    private void publish() {
        final boolean isPrivate = oneIn(2);
        final EventWriter writer = host.publish(
            usually(isPrivate ? Audience.ACCOUNT : Audience.PUBLIC, Audience.values()), (int) number(1, 9),
            isPrivate ? account() : (int) number(0, 1), instrument());
        kept.put("writer", () -> writer.add(1));
        for (int i = random.nextInt(15); i > 0; i--) {
            writer.add(host.table(0, 1).get(host.table(0, 1).find(0), 0));
        }
    }

    private void write() {
        final long id = number(1, 4);
        final Table table = host.table(id, oneIn(extremeOdds) ? 1_025 * random.nextInt(-1, 2) : 1 + (int) (id & 3));
        if (oneIn(3)) {
            table.remove((int) number(0, 12));
            return;
        }
        final int row = oneIn(4) ? (int) number(-1, 12) : table.findOrAdd(number(0, 12));
        table.set(row, (int) number(0, 2), number(0, 9));
        for (int i = oneIn(2_000) ? ExtensionHost.MAX_WRITES : 0; i > 0; i--) {
            table.set(row, 0, i);
        }
    }

    private void read(final Listing listing) {
        final BookCursor cursor = listing.displayed(side());
        kept.put("cursor", () -> Objects.hash(cursor.next(), cursor.price(), cursor.quantity()));
        remember(Objects.hash(listing.isBusy(), listing.lotValue(), listing.roundToTick(side(), number(1, 200)),
            listing.orderCount(account()), listing.openQuantity(account(), side()),
            listing.openValue(account(), side())));
        for (int i = random.nextInt(5); i > 0; i--) {
            remember(Objects.hash(!oneIn(8) && cursor.next(), cursor.price(), cursor.quantity()));
        }
    }

    /** Makes a result part of the state, so that it must be the same in a restored engine. */
    private void remember(final long value) {
        final Table table = host.table(0, 1);
        final int row = table.findOrAdd(0);
        table.set(row, 0, 31 * table.get(row, 0) + value);
    }

    private Reason reason() {
        if (oneIn(faultOdds)) {
            return oneIn(2) ? null : Reason.SEQUENCE_GAP;
        }
        return oneIn(10) ? usually(Reason.RISK_REFUSED, Reason.values()) : Reason.NONE;
    }

    private int instrument() {
        return (int) (oneIn(4) ? number(1, HostileFlow.INSTRUMENTS + 1) : number(HostileFlow.OWNED, 6));
    }

    private int account() {
        return (int) number(1, HostileFlow.ACCOUNTS + 1);
    }

    private int holder() {
        return switch (random.nextInt(8)) {
            case 0 -> random.nextInt(-3, 1);
            case 1, 2, 3 -> ExtensionIds.account(oneIn(8) ? HonestExtension.ID : ID, random.nextInt(3));
            default -> account();
        };
    }

    private Side side() {
        return usually(oneIn(2) ? BUY : SELL, Side.values());
    }

    private long number(final long from, final long below) {
        return oneIn(extremeOdds) ? EXTREMES[random.nextInt(EXTREMES.length)] : random.nextLong(from, below);
    }

    private <T> T usually(final T valid, final T[] all) {
        return oneIn(extremeOdds) ? any(all) : valid;
    }

    private <T> T any(final T[] all) {
        return oneIn(all.length) ? null : all[random.nextInt(all.length)];
    }

    private boolean oneIn(final int odds) {
        return random.nextInt(odds) == 0;
    }

    private static long hash(final TradeView trade) {
        return Objects.hash(trade.kind().ordinal(), trade.price(), trade.quantity(), trade.account(BUY),
            trade.account(SELL), trade.tag(BUY), trade.tag(SELL), trade.fee(BUY), trade.fee(SELL));
    }

    private static void swallow(final Runnable use) {
        try {
            use.run();
        } catch (final RuntimeException ignored) {
            // The host promises that a method which throws has changed nothing.
        }
    }
}
