package io.everbook.site.replication;

import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class SessionMarksTest implements EventListener {
    private static final int SESSIONS = 1_100;

    @Test
    void shouldSpendItsBeaconsOnTheSessionsThatAStandbyLacks(@TempDir final Path directory) {
        try (EmbeddedExchange exchange =
                EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).conclude());
            SessionMarks marks = new SessionMarks(directory.resolve("journal"))) {
            final TradingSession operator = exchange.logon(1, this);
            for (int id = 2; id <= SESSIONS; id++) {
                operator.submit(new DefineSession().newSession(id).participant(1));
                exchange.logon(id, this).submit(new MassCancel());
                marks.follow(0);
            }
            final long copied = exchange.sequence();
            IntStream.range(500, 540).forEach(id -> exchange.logon(id, this).submit(new MassCancel()));
            marks.follow(0);

            assertThat(reported(marks, copied, 40 / SessionMarks.SESSIONS_PER_BEACON + 1).values())
                .hasSize(40).containsOnly(2L);
            assertThat(reported(marks, 0, SESSIONS / SessionMarks.SESSIONS_PER_BEACON + 1)).hasSize(SESSIONS);
            assertThat(reported(marks, exchange.sequence(), 1)).isEmpty();
        }
    }

    private static Map<Integer, Long> reported(final SessionMarks marks, final long above, final int rounds) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[StandbyFeedSender.PACKET]);
        final Map<Integer, Long> commands = new HashMap<>();
        for (int round = 0; round < rounds; round++) {
            marks.encode(
                new SiteBeaconEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()), above, round);
            SessionMarks.decode(
                new SiteBeaconDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()), commands);
        }
        return commands;
    }
}
