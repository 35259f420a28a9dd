package io.everbook.testkit.bench;

import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class BenchOptionsTest {
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        "journal, --rounds, 0", "journal, --records, -1", "journal, --seeks, 0", "journal, --syncs, 0",
        "journal, --queries, 0", "journal, --lag-rate, 1000001", "journal, --lag-seconds, 0",
        "journal, --lag-seconds, 61", "journal, --orders, 0", "journal, --snapshots, 0",
        "snapshot, --orders, 16777216", "snapshot, --snapshots, -3",
        "pipeline, --rounds, 0", "pipeline, --commands, 1000", "pipeline, --rate, -1",
        "engine, --forks, 0", "engine, --rounds, 0", "engine, --floor, -1",
        "cluster, --rates, 0", "cluster, --seconds, 0", "cluster, --sessions, 65", "cluster, --mtu, 1199",
        "failover, --rate, 0", "failover, --kills, -1", "failover, --default-kills, -1", "failover, --moves, -1",
        "failover, --steady, -1", "failover, --calm, -0.5",
        "replication, --rounds, 0", "replication, --seconds, 0", "replication, --seconds, NaN",
        "replication, --mtu, 8193", "replication, --against, pom.xml", "replication, --latency-seconds, -1",
        "replication, --window, 0", "replication, --rate, 0", "replication, --warm-up, -1", "replication, --kills, -1",
        "gateway, --customers, 99", "gateway, --trades, 51", "history, --records, 0", "history, --against, pom.xml"})
    void shouldRefuseWhatCannotBeMeasuredAndNameIt(final String bench, final String option, final String value) {
        assertThat(Everbook.commandLine().setErr(new PrintWriter(err)).execute("bench", bench, option, value))
            .isEqualTo(ExitCode.NOT_ABLE);
        assertThat(err.toString()).startsWith(option + " must be ").contains("not " + value);
    }
}
