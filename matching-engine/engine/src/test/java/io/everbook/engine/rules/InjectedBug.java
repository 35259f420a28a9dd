package io.everbook.engine.rules;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A rule misread on purpose: one place in the engine's source with other words in it. The place must be there exactly
 * once, so that a bug which no longer applies is noticed.
 *
 * @param name   what is wrong.
 * @param suite  of the cases that see it, as in {@code IcebergRules}.
 * @param file   of the engine.
 * @param before what stands there.
 * @param after  what is to stand there.
 */
record InjectedBug(String name, String suite, String file, String before, String after) {
    private static final Path SOURCES = Path.of("src/main/java/io/everbook/engine");

    static final List<InjectedBug> ALL = List.of(
        bug("an iceberg keeps its place when it shows the next part", "Iceberg", "trade/TradeHandler",
            "instrument.book().requeue(order);", ""),
        bug("hidden orders trade by time with those that show", "Iceberg", "trade/OrderRun",
            "slab.set(order, OrderSlab.HIDDEN);", ""),
        bug("a trade at the taker's price", "Order", "match/Matcher", "OrderRow.price(making), quantity);",
            "OrderRow.price(taking), quantity);"),
        bug("a call's buyers get the lowest of equal prices", "Auction", "match/AuctionPrice", "return highestTied;",
            "return lowestTied;"),
        bug("a call's price ignores the surplus", "Auction", "match/AuctionPrice",
            "&& Math.abs(surplus) < leastSurplus",
            "&& surplus < 0 && surplus > 0"),
        bug("a call's price ignores the reference", "Auction", "match/AuctionPrice",
            "Math.max(lowest, Math.min(reference, highest))", "lowest"),
        bug("a call's market orders trade last", "Auction", "book/AuctionPairs",
            "if (book.market(side).count() > 0) {",
            "if (book.market(side).count() > 0 && book.side(side).depth() == 0) {"),
        bug("a call's market orders stay when it is over", "Auction", "trade/SweepRules",
            "return slab.isAnyOf(order, OrderSlab.RESTING) && slab.isMarket(order)",
            "return order < 0"),
        bug("a call trades outside the band", "Auction", "phase/Auctions",
            "return EntryCheck.isWithin(instrument, price().price(), band);", "return true;"),
        bug("a fee rounded per fill", "Money", "trade/OrderFees",
            "final long before = start(OrderRow.funds(row, word(made)), notional);", "final long before = 0;"),
        bug("fees rounded down", "Money", "risk/ProportionalFees",
            "rate * notional + FeeRates.WHOLE - 1", "rate * notional"),
        bug("a busted trade's fee is kept", "Money", "trade/Corrections", "return -trades.fee(row, side);",
            "return 0;"),
        bug("an expiry judged after the match", "Phase", "phase/DueWork", "expiries.firstNs() < nowNs",
            "expiries.firstNs() < nowNs - 1"),
        bug("a day's orders stay over night", "Phase", "phase/Phases",
            "bulkCancels.pushSweep(EndReason.DAY_END);", ""),
        bug("a stop needs a price beyond its own", "Stop", "book/PriceTriggers", "key(first) <= keyOf(price)",
            "key(first) < keyOf(price)"),
        bug("a trailing stop follows both ways", "Stop", "book/TrailingStops",
            "if (node != NONE && signedPrice > get(node, PENDING)) {",
            "if (node != NONE) { specials.setOfRow(node, SpecialTerms.EXTREME, sign * signedPrice);"
                + " set(node, TRIGGER, Long.MIN_VALUE);"),
        bug("stops go live by entry alone", "Stop", "work/TriggeredOrderQueue",
            "with(DISTANCE, distance)", "with(DISTANCE, 0)"),
        bug("stops elect each other without end", "Stop", "order/Activations",
            "frame.get(ACTIVATED) >= instrument.rules().electionCap()", "frame.get(ACTIVATED) < 0"),
        bug("the other leg of a pair survives an election", "List", "order/Activations",
            "} else {\n            closer.endPartner(order);\n        }", "}"),
        bug("a smaller quantity loses priority", "Order", "order/OrderAmend",
            "} else if (to.priceChanges || to.grows) {",
            "} else if (to.priceChanges || to.quantityChanges) {"),
        bug("a larger quantity keeps priority", "Order", "order/OrderAmend",
            "} else if (to.priceChanges || to.grows) {",
            "} else if (to.priceChanges) {"),
        bug("an amended order forgets what it has traded", "Amend", "order/OrderAmend",
            "slab.terms(order, to.price, to.quantity, to.quantity - slab.executed(order));",
            "slab.terms(order, to.price, to.quantity, to.quantity);"),
        bug("the newest ends where the oldest should", "SelfTrade", "trade/MatchGuard", "if (mode != CANCEL_OLDEST) {",
            "if (mode == CANCEL_OLDEST) {"),
        bug("a prevented match takes more than an iceberg shows", "SelfTrade", "trade/MatchGuard",
            "Math.min(slab.leaves(aggressor), orders.peak(maker))",
            "Math.min(slab.leaves(aggressor), slab.leaves(maker))"),
        bug("only a session's own orders are its own", "SelfTrade", "trade/MatchGuard",
            "return account == 0 ? session.participant()",
            "return account == 0 ? session.slot()"),
        bug("fill or kill counts on one's own orders", "SelfTrade", "trade/MatchGuard",
            "return mode == CANCEL_OLDEST ? Liquidity.Own.SKIP : Liquidity.Own.END;", "return Liquidity.Own.COUNT;"),
        bug("fill or kill fills in part", "Order", "trade/OrderRun",
            "return slab.leaves(order);", "return 1;"),
        bug("the minimum quantity isn't waited for", "Market", "trade/OrderRun",
            "Math.max(0, specials.get(order, SpecialTerms.MIN_QUANTITY))", "0"),
        bug("market orders run through the execution band", "Market", "trade/OrderRun",
            "Math.max(ownKey, bandKey(instrument, slab.side(order)))", "ownKey"),
        bug("an elected stop's protection starts at the market", "Stop", "trade/OrderRun",
            "trigger == NONE ? opposite.bestPrice() : trigger",
            "opposite.depth() > 0 ? opposite.bestPrice() : trigger"),
        bug("the trade that breaks the circuit is made", "Phase", "trade/MatchGuard", "return Verdict.STOP;",
            "return Verdict.TRADE;"),
        bug("the breaker's window is a bucket too long", "Phase", "book/Breaker",
            "bucket > now - rules.breakerBuckets()",
            "bucket >= now - rules.breakerBuckets()"),
        bug("post-only orders take", "Order", "order/EntryCheck",
            "return (terms.isPostOnly() || instrument.state() == InstrumentState.POST_ONLY)",
            "return instrument.state() == InstrumentState.POST_ONLY"),
        bug("a throttle's window is closed at its end", "Account", "session/Throttle",
            "times[oldest] <= timeNs - windowNs",
            "times[oldest] < timeNs - windowNs"),
        bug("shares as large as the least are left out", "Allocation", "match/ProRata", "share < minAllocation",
            "share <= minAllocation"),
        bug("shares of broken lots", "Allocation", "match/ProRata", "share - share % lotSize", "share"),
        bug("the top order gets a share like the others", "Allocation", "match/ProRata",
            "topFirst ? Math.min(quantity, shown[0]) : 0", "0"),
        bug("a market maker is protected a trade too late", "Quote", "risk/Quote", "quantity(timeNs) >= quantityLimit",
            "quantity(timeNs) > quantityLimit"),
        bug("a mass cancel of the other side", "Order", "order/MassCancelling", "ANY : decoder.sideRaw()",
            "ANY : 3 - decoder.sideRaw()"),
        bug("a buy reserves no fees", "Money", "risk/SpotRisk", ": notional + fees;", ": notional;"),
        bug("a sale reserves nothing", "Money", "policy/SpotReserve",
            "instrument.terms().base().units(1, quantity)", "0"),
        bug("a lost connection ends no orders", "Account", "gate/AbsentSessions",
            "if (policy == DisconnectPolicy.CANCEL && !afterColdStart) {", "if (policy == null) {"));

    private static InjectedBug bug(
        final String name, final String suite, final String file, final String before, final String after) {
        return new InjectedBug(name, suite, file, before, after);
    }

    String source() throws IOException {
        return Files.readString(SOURCES.resolve(file + ".java"));
    }

    /** Compiles the file with the bug in it, and what else is in the file, into a directory. */
    void compileInto(final Path directory) throws IOException {
        final Path planted = directory.resolve(file.substring(file.lastIndexOf('/') + 1) + ".java");
        Files.writeString(planted, source().replace(before, after));
        final StringWriter errors = new StringWriter();
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final boolean compiled = compiler.getTask(errors, null, null,
            List.of("-d", directory.toString(), "-cp", System.getProperty("java.class.path"), "-proc:none"), null,
            compiler.getStandardFileManager(null, null, null).getJavaFileObjects(planted)).call();
        if (!compiled) {
            throw new AssertionError("'" + name + "' doesn't compile: " + errors);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
