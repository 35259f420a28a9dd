package io.everbook.jmh.engine;

import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Everbook, exchange-core and Parity agree on the flow {@code trading}. The known hash also keeps the flow unchanged,
 * so that benchmark results stay comparable.
 */
@Tag(Suite.MEDIUM)
class TradingFlowTest {
    private static final String SHA_256 = "8344daa31b20c2caa5aaf8deaa5ec6d68cd4a29e972c2afe05c14a438cc7e7a9";
    private static final Flow TRADING = Flows.of("trading");
    private static final int MODIFIED_MESSAGES = 60_000;

    @ParameterizedTest
    @EnumSource(names = {"FRONT_DOOR", "EXCHANGE_CORE", "PARITY"})
    void shouldGiveTheKnownHash(final EngineKind engine) {
        assertThat(engine.enter(TRADING).dryRun().sha256()).isEqualTo(SHA_256);
    }

    @Test
    void shouldReplayAFileWithModificationsAsTheOtherEnginesDo(@TempDir final Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve("flow.csv"), withModifications());
        final Flow flow = Flow.read(file);
        final String sha256 = EngineKind.PARITY.enter(flow).dryRun().sha256();
        final StringWriter output = new StringWriter();

        final int exitCode = Everbook.commandLine().setOut(new PrintWriter(output))
            .execute("replay", "--json", "--flow", file.toString(), "--sha256", sha256);

        assertThat(exitCode).as("%s", output).isEqualTo(ExitCode.DONE);
        assertThat(output.toString()).contains(sha256);
        assertThat(EngineKind.EXCHANGE_CORE.enter(flow).dryRun().sha256()).isEqualTo(sha256);
    }

    /** Precedes a third of the cancels with a larger quantity at a nearby price, which may cross the book. */
    private static String withModifications() {
        final Random random = new Random(1);
        final StringBuilder text = new StringBuilder("type,order_id,side,price,qty,ioc\n");
        for (int i = 0; i < MODIFIED_MESSAGES; i++) {
            final String order = "," + TRADING.ids[i] + (TRADING.buys[i] ? ",B," : ",S,");
            if (TRADING.types[i] == Flow.CANCEL && random.nextInt(3) == 0) {
                text.append("M" + order + (TRADING.prices[i] + random.nextInt(21) - 10) + ","
                    + (101 + random.nextInt(100)) + ",0\n");
            }
            text.append((TRADING.types[i] == Flow.NEW ? "N" : "C") + order + TRADING.prices[i] + ","
                + TRADING.quantities[i] + (TRADING.immediate[i] ? ",1\n" : ",0\n"));
        }
        return text.toString();
    }
}
