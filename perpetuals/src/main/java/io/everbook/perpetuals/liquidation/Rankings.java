package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Table;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Variables;

import static io.everbook.perpetuals.math.Exact.MILLION;

/**
 * Ranks the counterparties on one side of an instrument (ADL-2). A ranking is built in steps when it is first needed,
 * and trades keep it up to date. New marks do not restart it, or a large one might never be finished. It expires when
 * the sweeps have done as much work as a new one costs. A side is 1 for long and -1 for short.
 */
final class Rankings {
    /** The slots that one call ranks. A ranking of no more than these is built again in each record. */
    private static final int BATCH = 256;
    /** Keeps a trade between units with many positions within the writes of one call. */
    private static final int MAX_UPDATES = 32;

    /** A rising number with the sign of the side, or 0 if the ranking has been dropped. */
    private static final int TREE = 0;
    private static final int ROOT = 1;
    private static final int NEXT_SLOT = 2;
    private static final int SEQUENCE = 3;
    private static final int LAST_VISIT = 4;

    private enum Name { LAST_TREE, LAST_DROPPED_TREE, VISITS }

    private final Exact exact = new Exact();
    private final Store store;
    private final Holdings holdings;
    private final Table table;
    private final Variables<Name> clock;
    private final RankTree trees;
    private final Budget budget;
    private final Unit scanned;

    Rankings(final Store store) {
        this.store = store;
        holdings = store.holdings();
        table = TableId.RANKINGS.open(store.host(), LAST_VISIT + 1);
        clock = new Variables<>(store.host(), TableId.RANKING_CLOCK, Name.values());
        trees = new RankTree(store.host());
        budget = new Budget(store.host());
        scanned = new Unit(store);
    }

    boolean isInUse() {
        return clock.get(Name.LAST_TREE) > clock.get(Name.LAST_DROPPED_TREE);
    }

    void onVisit() {
        if (isInUse()) {
            clock.add(Name.VISITS, 1);
        }
    }

    void dropAll() {
        clock.set(Name.LAST_DROPPED_TREE, clock.get(Name.LAST_TREE));
    }

    void drop(final Market market) {
        for (int side = -1; side <= 1; side += 2) {
            final int ranking = findLive(market, side);
            if (ranking != Table.NONE) {
                table.set(ranking, TREE, 0);
            }
        }
    }

    /** Continues to build a ranking, and returns whether it can be used in this call. */
    boolean prepare(final Market market, final int side) {
        if (!budget.allows(Budget.Work.SCORES)) {
            return false;
        }
        int ranking = findLive(market, side);
        if (ranking == Table.NONE
            || market.slotLimit() <= BATCH && table.get(ranking, SEQUENCE) != store.host().sequence()) {
            ranking = create(market, side);
        }
        final int start = (int) table.get(ranking, NEXT_SLOT);
        final int end = Math.min(start + BATCH, market.slotLimit());
        for (int slot = start; slot < end; slot++) {
            final int holding = market.holdingAt(slot);
            if (Long.signum(holdings.size(holding)) == side) {
                update(scanned.load(holdings.account(holding), market, holding), market, holding);
            }
        }
        if (end > start) {
            budget.spend(Budget.Work.SCORES, end - start);
            table.set(ranking, NEXT_SLOT, end);
        }
        return end == market.slotLimit();
    }

    /** Returns the first account in a prepared ranking that had at least some equity when it was scored, or 0. */
    int first(final Market market, final int side, final long minEquity) {
        return trees.first((int) table.get(findLive(market, side), ROOT), minEquity);
    }

    /** Scores a counterparty again whose equity has turned out to be too low. */
    void correct(final Unit unit, final Market market, final int holding) {
        budget.spend(Budget.Work.SCORES, 1);
        update(unit, market, holding);
    }

    /** Scores a unit's positions again, beginning with the one that has traded, which may be NONE. */
    void onChange(final Unit unit, final int traded) {
        if (traded != Table.NONE) {
            update(unit, holdings.market(traded), traded);
        }
        int updates = 1;
        for (int holding = unit.first(); holding != Table.NONE; holding = holdings.next(holding)) {
            if (holding != traded && updates < MAX_UPDATES && update(unit, holdings.market(holding), holding)) {
                updates++;
            }
        }
    }

    /** Removes a position from its ranking, whether or not that is live. */
    void remove(final int account, final Market market) {
        final int node = trees.find(account, market.id());
        if (node != Table.NONE) {
            final int ranking = findLive(market, Long.signum(trees.treeOf(node)));
            if (table.get(ranking, TREE) == trees.treeOf(node)) {
                table.set(ranking, ROOT, trees.unlink((int) table.get(ranking, ROOT), node));
            }
            trees.delete(node);
        }
    }

    /** Scores a position, and returns whether its side has a live ranking. */
    private boolean update(final Unit unit, final Market market, final int holding) {
        remove(unit.account(), market);
        final long size = holdings.size(holding);
        final int ranking = findLive(market, Long.signum(size));
        if (ranking != Table.NONE && unit.equity() > 0) {
            final int node = trees.create(TableId.key(unit.account(), market.id()), table.get(ranking, TREE),
                score(market, holding, unit.equity()), Math.abs(size), unit.equity());
            table.set(ranking, ROOT, trees.insert((int) table.get(ranking, ROOT), node));
        }
        return ranking != Table.NONE;
    }

    long score(final Market market, final int holding, final long equity) {
        final long value = market.value(market.mark(), Math.abs(holdings.size(holding)));
        final long gain = exact.trunc(holdings.unrealised(market, holding), MILLION, Math.abs(holdings.cost(holding)));
        final long leverage = Math.max(1, exact.floor(value, MILLION, equity));
        return gain > 0 ? exact.floor(gain, leverage, MILLION) : exact.floor(gain, MILLION, leverage);
    }

    private int create(final Market market, final int side) {
        final int ranking = table.findOrAdd(TableId.key(market.id(), side));
        clock.add(Name.LAST_TREE, 1);
        table.set(ranking, TREE, side * clock.get(Name.LAST_TREE));
        table.set(ranking, ROOT, Table.NONE);
        table.set(ranking, NEXT_SLOT, 0);
        table.set(ranking, SEQUENCE, store.host().sequence());
        table.set(ranking, LAST_VISIT, clock.get(Name.VISITS) + 2L * market.slotLimit());
        return ranking;
    }

    private int findLive(final Market market, final int side) {
        final int ranking = table.find(TableId.key(market.id(), side));
        final boolean isLive = Math.abs(table.get(ranking, TREE)) > clock.get(Name.LAST_DROPPED_TREE)
            && clock.get(Name.VISITS) <= table.get(ranking, LAST_VISIT);
        return isLive ? ranking : Table.NONE;
    }
}
