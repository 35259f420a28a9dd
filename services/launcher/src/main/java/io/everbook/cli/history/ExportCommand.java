package io.everbook.cli.history;

import io.everbook.api.EverbookException;
import io.everbook.cli.csv.CsvText;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.HistoryProperties;
import io.everbook.history.query.DayReport;
import io.everbook.site.config.ConfigValues;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** {@code everbook history export} writes the end-of-day files of one day from the history database. */
@Command(name = "export", description = "Write a day's trades, balances and fees as CSV files.")
final class ExportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE",
        description = "A configuration file with history.url, such as the history writer's or a gateway's.")
    private Path config;

    @Option(names = "--database", paramLabel = "URL", description = "The JDBC URL, instead of --config.")
    private String url;

    @Option(names = "--day", paramLabel = "DATE", description = "The day, such as 2026-03-01 (default: yesterday).")
    private String dayOption;

    @Option(names = "--time-zone", paramLabel = "ZONE", defaultValue = "UTC",
        description = "The time zone of the day, such as Europe/London or +08:00 (default: UTC).")
    private String zoneOption;

    @Option(names = "--to", paramLabel = "DIR", required = true, description = "The directory for the files.")
    private Path directory;

    @Mixin
    private Report report;

    private final Map<Path, Path> drafts = new LinkedHashMap<>();

    private interface Content {
        void writeTo(DayReport.Sink sink) throws SQLException;
    }

    @Override
    public Integer call() {
        final ZoneId zone = parse("--time-zone", zoneOption, ZoneId::of, "a zone such as Europe/London or +08:00");
        final LocalDate day = dayOption == null ? LocalDate.now(zone).minusDays(1)
            : parse("--day", dayOption, LocalDate::parse, "a date such as 2026-03-01");
        final HistoryDatabase database = database();
        try (Connection connection = database.connect()) {
            final DayReport rows = new DayReport(connection, day, zone);
            PrivateDirectories.create(directory);
            draft("trades", day, rows::trades);
            draft("balances", day, rows::balances);
            draft("fees", day, rows::fees);
            if (rows.hasPerpetuals()) {
                draft("positions", day, rows::positions);
                draft("funding-payments", day, rows::fundingPayments);
                draft("funding-rates", day, rows::fundingRates);
                draft("liquidations", day, rows::liquidations);
            }
            for (final Map.Entry<Path, Path> each : drafts.entrySet()) {
                AtomicFiles.commit(each.getValue(), each.getKey());
                report.line("Wrote %s", each.getKey());
            }
        } catch (final SQLException ex) {
            throw new EverbookException("cannot read the history database " + database + ": " + ex.getMessage(), ex);
        } catch (final IOException | UncheckedIOException ex) {
            throw new EverbookException("cannot write to " + directory + ": " + ex, ex);
        } finally {
            drafts.values().forEach(draft -> draft.toFile().delete());
        }
        report.field("day", day.toString()).field("timeZone", zone.getId())
            .field("files", drafts.keySet().stream().map(Path::toString).toList()).end();
        return ExitCode.DONE;
    }

    private <T> T parse(final String option, final String text, final Function<String, T> parser, final String form) {
        try {
            return parser.apply(text);
        } catch (final DateTimeException ex) {
            throw new ParameterException(spec.commandLine(), option + " is '" + text + "'; expected " + form);
        }
    }

    private HistoryDatabase database() {
        if ((config == null) == (url == null)) {
            throw new ParameterException(spec.commandLine(), "Specify either --config or --database.");
        }
        return url != null ? HistoryDatabase.of(url) : HistoryProperties.database(ConfigValues.load(config));
    }

    private void draft(final String kind, final LocalDate day, final Content content) throws IOException, SQLException {
        final Path draft = directory.resolve("." + UUID.randomUUID() + ".unfinished");
        drafts.put(directory.resolve(kind + '-' + day + ".csv"), draft);
        try (Writer out = Files.newBufferedWriter(draft)) {
            content.writeTo(cells -> {
                try {
                    out.write(Stream.of(cells).map(ExportCommand::cell).collect(Collectors.joining(",", "", "\n")));
                } catch (final IOException ex) {
                    throw new UncheckedIOException(ex);
                }
            });
        }
    }

    private static String cell(final Object value) {
        if (value instanceof String text) {
            return CsvText.safe(text, text.getBytes(UTF_8));
        }
        if (value instanceof OffsetDateTime time) {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        }
        return value instanceof BigDecimal amount ? amount.toPlainString() : Objects.toString(value, "");
    }
}
