package io.everbook.cli.money;

import io.everbook.api.Balances;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.internal.Feature;
import io.everbook.cli.support.Report;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds up all balances of an engine per asset in one pass, with exact sums, and checks M1 and M5. */
final class BalanceSheet {
    /** The totals of an asset. The withdrawal states are parts of the balances. */
    private enum Item {
        POSITIVE, NEGATIVE, FEES, SUSPENSE, EXTENSIONS, INFLOW, HELD, COMMITTED, RELEASED, CLAIMED, REFUNDS
    }

    private final Map<Integer, Map<Item, BigInteger>> totals = new TreeMap<>();
    private final Section debts = new Section(">account", ">asset", ">balance", ">held");
    private final Set<Integer> extensionAccounts = new TreeSet<>(Comparator.reverseOrder());
    private final MatchingEngine engine;
    private final MoneyView money;
    private final Amounts amounts;
    private final Consumer<String> faults;
    private final int maxDebts;
    private long balanceCount;
    private long debtCount;

    BalanceSheet(
        final MatchingEngine engine, final Amounts amounts, final int maxDebts, final Consumer<String> faults) {
        this.engine = engine;
        this.amounts = amounts;
        this.maxDebts = maxDebts;
        this.faults = faults;
        money = engine.money();
        IntStream.of(money.assets()).forEach(asset -> add(asset, Item.INFLOW, 0));
        money.inflows().forEach(inflow -> add(inflow.asset(), Item.INFLOW, inflow.net()));
        money.forEachBalance(this::addBalance);
        addWithdrawals();
    }

    private void addBalance(final int account, final int asset, final long balance, final long reserved) {
        final boolean isOfExtension = ExtensionIds.extensionOfAccount(account) != 0;
        final Item item = switch (account) {
            case Balances.FEE_ACCOUNT -> Item.FEES;
            case Balances.SUSPENSE_ACCOUNT -> Item.SUSPENSE;
            default -> isOfExtension ? Item.EXTENSIONS : balance < 0 ? Item.NEGATIVE : Item.POSITIVE;
        };
        add(asset, item, balance);
        balanceCount++;
        final long held = reserved == 0 ? 0 : money.held(account, asset);
        if (isOfExtension) {
            extensionAccounts.add(account);
        } else if (balance < held && ++debtCount <= maxDebts) {
            debts.row(amounts.account(account), amounts.asset(asset), amounts.text(asset, balance),
                amounts.text(asset, held));
        }
    }

    private void addWithdrawals() {
        record Payer(int account, int asset) {
        }
        final Map<Payer, Long> held = new LinkedHashMap<>();
        money.forEachWithdrawal(open -> {
            final int asset = open.terms().asset();
            final long total = open.terms().amount() + open.terms().fee();
            if (open.payer() == 0) {
                add(asset, Item.REFUNDS, total);
            } else {
                add(asset, Item.valueOf(open.state().name()), total);
                held.merge(new Payer(open.payer(), asset), total, Long::sum);
            }
        });
        held.forEach((payer, total) -> {
            final long reserved = engine.reserved(payer.account(), payer.asset());
            if (reserved < total) {
                faults.accept("asset " + amounts.asset(payer.asset()) + ": account " + amounts.account(payer.account())
                    + " has open withdrawals of "
                    + amounts.text(payer.asset(), total) + ", but reserves " + amounts.text(payer.asset(), reserved));
            }
        });
    }

    private void add(final int asset, final Item item, final long amount) {
        totals.computeIfAbsent(asset, any -> new EnumMap<>(Item.class))
            .merge(item, BigInteger.valueOf(amount), BigInteger::add);
    }

    private BigInteger sum(final int asset, final Item... items) {
        return Stream.of(items).map(totals.getOrDefault(asset, Map.of())::get).filter(Objects::nonNull)
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private String text(final int asset, final Item item) {
        return amounts.text(asset, sum(asset, item));
    }

    Set<Integer> assets() {
        return totals.keySet();
    }

    private BigInteger balances(final int asset) {
        return sum(asset, Item.POSITIVE, Item.NEGATIVE, Item.FEES, Item.SUSPENSE, Item.EXTENSIONS);
    }

    BigInteger outstanding(final int asset) {
        return !Feature.ASSETS.isIn(engine.logicVersion())
            ? balances(asset) : BigInteger.valueOf(engine.venue().outstanding(asset));
    }

    /** The refused deposits that have not been sent back yet. */
    BigInteger refunds(final int asset) {
        return sum(asset, Item.REFUNDS);
    }

    void print(final Report report) {
        report.field("balances", balanceCount).field("outstandingRecorded", Feature.ASSETS.isIn(engine.logicVersion()));
        if (!Feature.ASSETS.isIn(engine.logicVersion())) {
            report.line("Logic version %d records no outstanding amounts, so the sums of the balances are shown instead"
                + " and cannot differ.", engine.logicVersion());
        }
        printAssets(report);
        printExtensionAccounts(report);
        printWithdrawals(report);
        printChannels(report);
        debts.print(report.field("debtCount", debtCount), "debts",
            "Accounts in debt" + (debtCount > maxDebts ? ", the first " + maxDebts + " of " + debtCount : ""));
    }

    private void printAssets(final Report report) {
        final Section section = new Section(">asset", ">positive", ">negative", ">fees", ">suspense", ">inflow",
            ">corrections", ">outstanding", ">difference");
        for (final int asset : assets()) {
            final BigInteger outstanding = outstanding(asset);
            section.row(amounts.asset(asset), text(asset, Item.POSITIVE), text(asset, Item.NEGATIVE),
                text(asset, Item.FEES), text(asset, Item.SUSPENSE), text(asset, Item.INFLOW),
                amounts.text(asset, outstanding.subtract(sum(asset, Item.INFLOW))), amounts.text(asset, outstanding),
                amounts.text(asset, balances(asset).subtract(outstanding)));
            if (!balances(asset).equals(outstanding)) {
                faults.accept("asset " + amounts.asset(asset) + ": the balances sum to "
                    + amounts.text(asset, balances(asset))
                    + ", but " + amounts.text(asset, outstanding) + " is outstanding");
            }
        }
        section.print(report, "assets", "Balances");
    }

    private void printExtensionAccounts(final Report report) {
        final Section section = new Section(">account", ">asset", ">balance");
        for (final int asset : assets()) {
            for (final int account : extensionAccounts) {
                final long balance = engine.balance(account, asset);
                if (balance != 0) {
                    section.row(amounts.account(account), amounts.asset(asset), amounts.text(asset, balance));
                }
            }
        }
        section.print(report, "extensionAccounts", "Accounts of extensions, which are part of the outstanding amounts");
    }

    private void printWithdrawals(final Report report) {
        final Section section = new Section(">asset", ">held", ">committed", ">released", ">claimed", ">refunds");
        for (final int asset : assets()) {
            if (sum(asset, Item.HELD, Item.COMMITTED, Item.RELEASED, Item.CLAIMED, Item.REFUNDS).signum() != 0) {
                section.row(amounts.asset(asset), text(asset, Item.HELD), text(asset, Item.COMMITTED),
                    text(asset, Item.RELEASED), text(asset, Item.CLAIMED), text(asset, Item.REFUNDS));
            }
        }
        section.print(report, "withdrawals", "Open withdrawals, with their fees");
    }

    private void printChannels(final Report report) {
        final Section channels = new Section(">channel", "state", ">lastEntry", ">restated");
        money.channels().forEach(each -> channels.row(each.id(), each.state(), each.lastEntry(), each.restated()));
        channels.print(report, "channels", "Channels");
        final Section inflows = new Section(">channel", ">asset", ">inflow");
        money.inflows().forEach(each ->
            inflows.row(each.channel(), amounts.asset(each.asset()), amounts.text(each.asset(), each.net())));
        inflows.print(report, "inflows", "Inflow by channel");
    }
}
