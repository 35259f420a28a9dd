package io.everbook.cli.money;

import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.cli.support.Report;
import io.everbook.engine.EngineConfig;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

import static org.assertj.core.api.Assertions.assertThat;

/** No command unbalances the books, so these perpetuals run on a faulty host. */
class OpenPositionsTest implements ExtensionFactory {
    @TempDir
    private Path directory;
    private LongUnaryOperator misread = LongUnaryOperator.identity();
    private boolean keepsFunding;

    @Test
    void shouldReportFundingThatHasNotLeftThePool() {
        keepsFunding = true;
        try (Books books = books()) {
            books.perpetual().open().payFunding();

            assertThat(faults(books)).containsExactly(
                "asset USD: account perpetuals#funding holds 0.800000, but the positions require 0.000000");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportAWrongSizeAndTheProfitThatItLeavesUncovered() {
        try (Books books = books()) {
            books.perpetual().open().payFunding().crash();
            assertThat(faults(books)).isEmpty();
            misread = value -> value == -3_000 ? -2_000 : value;

            assertThat(faults(books)).containsExactly(
                "instrument SOL-PERP: the long positions sum to 3.000, but the short positions to 2.000",
                "asset USD: account perpetuals#clearing holds 36.000000, but the positions require 121.000000");
        }
    }

    @Override
    public int id() {
        return Perpetuals.ID;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        return new Perpetuals().create(proxy(ExtensionHost.class, (self, method, args) -> switch (method.getName()) {
            case "post" -> keepsFunding && args[0].equals(Perpetuals.POOL_ACCOUNT) ? null : method.invoke(host, args);
            case "table" -> misreading(method.invoke(host, args));
            default -> method.invoke(host, args);
        }));
    }

    private Table misreading(final Object table) {
        return proxy(Table.class, (self, method, args) -> "get".equals(method.getName())
            ? misread.applyAsLong((long) method.invoke(table, args)) : method.invoke(table, args));
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Books books() {
        return new Books(directory, EngineConfig.builder().spotRisk().extension(Perpetuals.NAME, this));
    }

    private static List<String> faults(final Books books) {
        final CommandLine command =
            new CommandLine(new ReconcileCommand()).setOut(new PrintWriter(Writer.nullWriter()));
        final List<String> faults = new ArrayList<>();
        new OpenPositions(books.engine(), new Amounts(books.engine()))
            .print((Report) command.getMixins().get("report"), faults::add);
        return faults;
    }
}
