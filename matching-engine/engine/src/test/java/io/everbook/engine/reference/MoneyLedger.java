package io.everbook.engine.reference;

import io.everbook.engine.MatchingEngine;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * I15 of the fast engine: what all accounts own of an asset, the exchange's own account 0 with its fees included, is
 * what was paid in less what was paid out; and what an account has reserved is what its open orders and withdrawals
 * tie up, summed up anew.
 */
final class MoneyLedger {
    private static final Set<String> EXTERNAL = Set.of("DEPOSIT", "REVERSAL", "WITHDRAWAL");

    private final ReferenceEngine reference;
    private final Map<Integer, BigInteger> deposits = new HashMap<>();

    MoneyLedger(final ReferenceEngine reference) {
        this.reference = reference;
    }

    void record(final byte[] command, final List<Event> events) {
        for (final Event event : events) {
            if (event.is("BalanceAdjusted")) {
                deposits.merge(event.integer("asset"), Sums.big(new CommandBytes(command).i64(56)), BigInteger::add);
            } else if (event.is("BalanceChanged") && !event.flag("duplicate")) {
                final boolean isExternal = EXTERNAL.contains(event.text("change"))
                    || event.integer("counterparty") == ReferenceTransfers.CORRECTIONS;
                deposits.merge(event.integer("asset"),
                    Sums.big(isExternal ? event.number("amount") : 0), BigInteger::add);
            } else if (event.is("LogicVersionChanged") && event.integer("logicVersion") == 7) {
                // Earlier versions conserve money modulo 2^64 only.
                deposits.replaceAll((asset, before) -> reference.money.total(asset));
            }
        }
    }

    /** What is wrong; null: nothing. */
    String difference(final MatchingEngine engine) {
        final List<Integer> accounts = new ArrayList<>(reference.state.accounts.keySet());
        accounts.add(ReferenceFunds.SUSPENSE);
        for (final Map.Entry<Integer, BigInteger> deposit : deposits.entrySet()) {
            final int asset = deposit.getKey();
            BigInteger sum = Sums.big(engine.balance(0, asset));
            for (final int account : accounts) {
                sum = sum.add(Sums.big(engine.balance(account, asset)));
                if (engine.balance(account, asset) != reference.money.balance(account, asset)) {
                    return "account " + account + " owns " + engine.balance(account, asset) + " of asset " + asset
                        + ", not " + reference.money.balance(account, asset);
                }
                final long open = reference.money.reserved(account, asset);
                if (engine.reserved(account, asset) != open) {
                    return "account " + account + " has " + engine.reserved(account, asset) + " of asset " + asset
                        + " reserved, its open orders and withdrawals tie up " + open;
                }
            }
            if (engine.venue().outstanding(asset) != Sums.capped(sum)) {
                return engine.venue().outstanding(asset) + " of asset " + asset + " are outstanding, not " + sum;
            }
            final BigInteger excess = sum.subtract(deposit.getValue());
            if (reference.state.isBounded() ? excess.signum() != 0 : excess.longValue() != 0) {
                return "all accounts own " + sum + " of asset " + asset + ", paid in were " + deposit.getValue();
            }
        }
        return reference.state.limits.positions() ? positionsDifference(engine) : null;
    }

    private String positionsDifference(final MatchingEngine engine) {
        return reference.state.instruments.values().stream().flatMap(i -> i.positions.entrySet().stream()
            .filter(held -> engine.position(held.getKey(), i.id) != held.getValue())
            .map(held -> "the position in " + i.id + " is not " + held)).findFirst().orElse(null);
    }
}
