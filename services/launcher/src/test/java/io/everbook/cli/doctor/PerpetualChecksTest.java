package io.everbook.cli.doctor;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangePolicy;
import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.api.SetName;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.NameKind;
import io.everbook.site.SiteConfig;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** An embedded exchange writes the journal in a site's directory. */
@Tag(Suite.MEDIUM)
class PerpetualChecksTest {
    private static final PerpetualSettings UNSAFE = PerpetualSettings.builder().tier(0, 5_000, 50).maxPosition(1_000)
        .maxBasis(1_000).cap(1_000).slippage(50_000).penalty(15_000).fundLimit(1_000).build();

    private Path file;

    @BeforeEach
    void configure(@TempDir final Path directory) throws IOException {
        file = Files.writeString(directory.resolve("site.properties"), """
            site.name=alpha
            site.member=0
            site.dir=%1$s/site
            site.aeronDir=%1$s/aeron
            cluster.members=alpha=0@127.0.0.1:%2$d
            cluster.secret=doctors
            auth.1=%3$s
            engine.extensions=PERPETUALS
            """.formatted(directory, FreePorts.reserve(10), "0".repeat(64)));
    }

    @Test
    void shouldReportUnsafeSettingsUntilTheFixesAreApplied() {
        assertThat(examine()).isEmpty();
        try (EmbeddedExchange exchange = open()) {
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
                operator.submit(new ChangeLogicVersion().logicVersion(version));
            }
            List.of(new ChangePolicy().extension(Perpetuals.NAME),
                new DefineInstrument().instrument(1).priceRange(1, 100_000),
                new ChangeInstrumentRules().instrument(1).assets(2, 1),
                new SetName().kind(NameKind.INSTRUMENT).id(1).name("ABC-PERP"),
                PerpetualCommands.definePerpetual(1, UNSAFE)).forEach(operator::submit);
            exchange.snapshot().join();

            final List<String> reported = DoctorCommand.examine(file, new Machine(), 1).wrong().stream()
                .filter(finding -> finding.check().equals("perpetual"))
                .map(finding -> finding.found() + " | " + finding.cure()).toList();
            assertThat(reported).satisfiesExactly(
                first -> assertThat(first).startsWith("ABC-PERP: slippage is 5%").contains("| set it to 0.5% in"),
                second -> assertThat(second).startsWith("ABC-PERP: penalty is 1.5%").contains("| set it to 0.25% in"));

            operator.submit(
                PerpetualCommands.changePerpetual(1, UNSAFE.toBuilder().slippage(5_000).penalty(2_500).build()));
        }
        assertThat(examine()).singleElement().extracting(Findings.Finding::cure).isNull();
    }

    private EmbeddedExchange open() {
        final SiteConfig site = SiteConfig.load(file);
        return EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(site.directory()).engine(site.engine()).blockSize(1 << 20).conclude());
    }

    private List<Findings.Finding> examine() {
        final Findings findings = new Findings();
        new PerpetualChecks(SiteConfig.load(file), findings).run(List.of());
        return findings.all();
    }
}
