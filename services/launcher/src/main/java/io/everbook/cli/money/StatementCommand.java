package io.everbook.cli.money;

import io.everbook.api.EverbookException;
import io.everbook.cli.journal.History;
import io.everbook.cli.money.StatementWriter.Format;
import io.everbook.cli.support.ExitCode;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.Posting;
import io.everbook.engine.Postings;
import io.everbook.protocol.NameKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** {@code everbook statement} lists an account's postings between its opening and closing balances (STM-2). */
@Command(name = "statement",
    description = "Print an account's opening balances, postings and closing balances for a period.")
public final class StatementCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private History.Options exchange;

    @Option(names = "--account", paramLabel = "NAME|ID", required = true,
        description = "The account; 0 is the fee account and -1 the suspense account.")
    private String accountOption;

    @Option(names = "--asset", paramLabel = "NAME|ID", description = "Print only this asset.")
    private String assetOption;

    @Option(names = "--from", paramLabel = "SEQ|TIME", description = "First sequence, time or UTC day, such as"
        + " 2026-03-01T09:30:00Z or 2026-03-01 (default: as early as the journal allows).")
    private String from;

    @Option(names = "--until", paramLabel = "SEQ|TIME",
        description = "Last sequence, time or UTC day, inclusive (default: the end of the journal).")
    private String until;

    @Option(names = "--csv", description = "Print CSV instead of a table.")
    private boolean csv;

    @Option(names = "--json", description = "Print the result as one JSON object on the last line.")
    private boolean json;

    private int account;
    private Integer onlyAsset;

    private record Closing(Amounts amounts, Map<Integer, Long> balances, List<Object[]> positions) {
    }

    public StatementCommand() {
    }

    @Override
    public Integer call() {
        if (csv && json) {
            throw new ParameterException(spec.commandLine(), "Specify either --csv or --json, not both.");
        }
        try (History history = exchange.open()) {
            final long first = history.from("--from", from);
            final long last = history.until("--until", until);
            if (first > last + 1) {
                throw new EverbookException("--from is " + from + ", which is later than --until " + until);
            }
            if (from == null && first > 1) {
                warn("Retention has removed older records, so the statement begins at sequence " + first + ".");
            }
            final boolean addsUp = print(history, first, last);
            history.warnings().forEach(this::warn);
            return addsUp ? ExitCode.DONE : ExitCode.CHECK_FAILED;
        }
    }

    /** The end is rebuilt first, because an asset may get its decimals during the period. */
    private boolean print(final History history, final long first, final long last) {
        final Closing closing = closing(history.engineAt(last));
        final MatchingEngine engine = history.engineAt(first - 1);
        final Postings postings = engine.money().recordPostings();
        final Map<Integer, Long> sums = balances(engine);
        final StatementWriter writer = new StatementWriter(
            spec.commandLine().getOut(), json ? Format.JSON : csv ? Format.CSV : Format.TABLE, closing.amounts());
        closing.balances().keySet().forEach(asset -> sums.putIfAbsent(asset, 0L));
        writer.begin(account, first, last);
        sums.forEach((asset, balance) -> writer.balance("OPENING", first - 1, asset, balance));
        history.replay(engine, last, () -> postings.drain(posting -> {
            if (posting.book() == Posting.Book.ACCOUNT && isSelected(posting.account(), posting.asset())) {
                sums.merge(posting.asset(), posting.amount(), Long::sum);
                writer.posting(posting);
            }
        }));
        sums.keySet().forEach(asset -> closing.balances().putIfAbsent(asset, 0L));
        closing.balances().forEach((asset, balance) -> writer.balance("CLOSING", last, asset, balance));
        writer.end(last, closing.positions());
        if (sums.isEmpty()) {
            warn("Account " + accountOption + " has no balance and no posting"
                + (onlyAsset == null ? "" : " of asset " + assetOption) + " in this period.");
        } else if (!sums.equals(closing.balances())) {
            warn("The postings lead to the balances " + sums + ", but the newest snapshot leads to "
                + closing.balances() + ". Run 'everbook journal verify'.");
            return false;
        }
        return true;
    }

    private Closing closing(final MatchingEngine engine) {
        final Amounts amounts = new Amounts(engine);
        account = id(amounts, NameKind.ACCOUNT, "account", accountOption);
        onlyAsset = assetOption == null ? null : id(amounts, NameKind.ASSET, "asset", assetOption);
        return new Closing(amounts, balances(engine), new OpenPositions(engine, amounts).of(account, onlyAsset));
    }

    private static int id(final Amounts amounts, final NameKind kind, final String option, final String value) {
        return amounts.names().find(kind, value).orElseThrow(() -> new EverbookException("--" + option + " is '"
            + value + "'; expected an id, or the name that an " + option + " has at the end of the period"));
    }

    private Map<Integer, Long> balances(final MatchingEngine engine) {
        final Map<Integer, Long> balances = new TreeMap<>();
        engine.money().forEachBalance((owner, asset, balance, reserved) -> {
            if (isSelected(owner, asset)) {
                balances.put(asset, balance);
            }
        });
        return balances;
    }

    private boolean isSelected(final int owner, final int asset) {
        return owner == account && (onlyAsset == null || asset == onlyAsset);
    }

    private void warn(final String text) {
        spec.commandLine().getErr().println(text);
    }
}
