package io.everbook.cli.money;

import io.everbook.api.Bytes32;
import io.everbook.cli.csv.CsvText;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.RequestIds;
import io.everbook.cli.support.Table;
import io.everbook.engine.Posting;
import io.everbook.protocol.NameKind;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the lines of a statement as they arise, so that its length does not affect memory. */
final class StatementWriter {
    private static final String[] COLUMNS = {
        ">sequence", ">index", "time", "kind", ">asset", ">amount", ">balance", "reference", "external"};
    private static final int LINES_PER_FLUSH = 1_000;

    enum Format { TABLE, CSV, JSON }

    private final Table table = new Table(COLUMNS);
    private final PrintWriter out;
    private final Format format;
    private final Amounts amounts;
    private long lines;

    StatementWriter(final PrintWriter out, final Format format, final Amounts amounts) {
        this.out = out;
        this.format = format;
        this.amounts = amounts;
    }

    void begin(final int account, final long from, final long until) {
        out.print(switch (format) {
            case TABLE -> "Statement of account " + amounts.account(account)
                + (from > until ? ", for a period without records\n" : ", sequences " + from + " to " + until + '\n');
            case CSV -> String.join(",", COLUMNS).replace(">", "") + '\n';
            case JSON -> "{\"account\":" + account + ",\"from\":" + from + ",\"until\":" + until + ",\"lines\":[";
        });
    }

    void balance(final String kind, final long sequence, final int asset, final long balance) {
        line(sequence, null, null, kind, amounts.asset(asset), null, amounts.text(asset, balance), null, null);
    }

    void posting(final Posting posting) {
        final int asset = posting.asset();
        line(posting.sequence(), posting.index(), Instant.EPOCH.plusNanos(posting.timeNs()).toString(), posting.kind(),
            amounts.asset(asset), amounts.text(asset, posting.amount()), amounts.text(asset, posting.balance()),
            reference(posting), external(posting.reference().external()));
    }

    /** Ends with the rows of {@link OpenPositions}. */
    void end(final long sequence, final List<Object[]> positions) {
        switch (format) {
            case JSON -> out.println(positions.stream()
                .map(cells -> Report.toJson(Section.object(OpenPositions.COLUMNS, cells)))
                .collect(Collectors.joining(",", "],\"positions\":[", "]}")));
            case CSV -> positions.forEach(
                cells -> line(sequence, null, null, "POSITION", cells[0], null, null, describe(cells), null));
            default -> printTable(positions);
        }
        out.flush();
    }

    private void printTable(final List<Object[]> positions) {
        flush();
        if (!positions.isEmpty()) {
            final Table open = new Table(OpenPositions.COLUMNS);
            positions.forEach(cells -> open.row(Table.Tone.PLAIN, cells));
            out.printf("%nOpen positions%n");
            open.take(Table.isTerminal()).forEach(out::println);
        }
    }

    private static String describe(final Object[] position) {
        return IntStream.range(1, position.length).filter(i -> position[i] != null)
            .mapToObj(i -> OpenPositions.COLUMNS[i].replace(">", "") + ' ' + Section.plain(position[i]))
            .collect(Collectors.joining(" "));
    }

    private Object label(final NameKind kind, final int id) {
        return format == Format.TABLE ? amounts.names().of(kind, id) : id;
    }

    private String reference(final Posting posting) {
        final Posting.Reference cause = posting.reference();
        return switch (posting.kind()) {
            case PROFIT, FUNDING, INSURANCE, MARGIN, EXTENSION, TRADE, FEE, BUST -> cause.instrument() == 0 ? null
                : "instrument " + label(NameKind.INSTRUMENT, cause.instrument())
                    + (cause.number() == 0 ? "" : " trade " + cause.number());
            case DEPOSIT, REVERSAL -> "channel " + cause.counterparty() + " deposit " + cause.number();
            case WITHDRAWAL, WITHDRAWAL_FEE -> "channel " + cause.counterparty() + " request " + cause.requestId();
            case TRANSFER -> "account " + label(NameKind.ACCOUNT, cause.counterparty()) + " request "
                + RequestIds.text(cause.requestId());
            case CORRECTION -> cause.requestId() == null ? null : "request " + RequestIds.text(cause.requestId());
            case POLICY -> null;
        };
    }

    /** A payer can choose this text. */
    private String external(final Bytes32 value) {
        if (value.equals(Bytes32.ZERO)) {
            return null;
        }
        return format == Format.CSV ? CsvText.safe(value.toString(), value.bytes()) : value.toString();
    }

    private void line(final Object... cells) {
        switch (format) {
            case CSV -> out.print(Stream.of(cells).map(cell -> Objects.toString(Section.plain(cell), ""))
                .collect(Collectors.joining(",", "", "\n")));
            case JSON -> out.print((lines == 0 ? "" : ",") + Report.toJson(Section.object(COLUMNS, cells)));
            default -> table.row(Table.Tone.PLAIN, cells);
        }
        if (++lines % LINES_PER_FLUSH == 0) {
            flush();
        }
    }

    private void flush() {
        if (format == Format.TABLE) {
            table.take(Table.isTerminal()).forEach(out::println);
        }
        out.flush();
    }
}
