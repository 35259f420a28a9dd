package io.everbook.embedded;

import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Lookahead;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Compares reading ahead with a plain reader of the same journal. */
class ReadAheadTest {
    private static final EngineConfig ENGINE =
        EngineConfig.builder().logicVersion(LOGIC_VERSION).maxOrders(1 << 12).conclude();

    private final Lookahead lookahead = MatchingEngine.create(ENGINE).lookahead();
    private final RecordView expected = new RecordView();
    private final RecordView actual = new RecordView();
    @TempDir
    private Path directory;
    private EmbeddedExchange exchange;
    private TradingSession session;
    private JournalReader plain;
    private ReadAhead ahead;
    private long orders;

    @BeforeEach
    void open() {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(ENGINE).conclude());
        EmbeddedExchangeTest.define(exchange);
        session = exchange.logon(11, new EventListener() { });
        plain = JournalReader.open(directory.resolve("journal"));
        ahead = new ReadAhead(JournalReader.open(directory.resolve("journal")));
    }

    @AfterEach
    void close() {
        ahead.close();
        plain.close();
        exchange.close();
    }

    @Test
    void shouldReturnRecordsOfAnyLengthAsSoonAsTheyExist() {
        for (final int count : new int[] {0, 1, 62, 63, 64, 250, 1_000}) {
            enter(count);
            session.submit(new MassCancel());
            enter(count % 3);

            compareUpTo(exchange.sequence());
            assertThat(ahead.next(actual, lookahead)).isFalse();
            assertThat(ahead.chain()).isEqualTo(plain.chain());
        }
    }

    @Test
    void shouldNameThePlaceOfTheReturnedRecord() {
        enter(100);
        compareUpTo(70);

        assertThat(ahead.place()).isEqualTo(plain.place());
        compareUpTo(exchange.sequence());
    }

    @Test
    void shouldReportDamageOnlyAtTheDamagedRecord() throws IOException {
        enter(100);
        damage(70);

        compareUpTo(69);
        final Throwable damage = catchThrowable(() -> plain.next(expected));
        assertThat(damage).isInstanceOf(JournalException.class);
        assertThatThrownBy(() -> ahead.next(actual, lookahead)).hasMessage(damage.getMessage());
        assertThatThrownBy(() -> ahead.next(actual, lookahead)).hasMessage(damage.getMessage());
    }

    private void enter(final int count) {
        for (int i = 0; i < count; i++) {
            session.submit(
                new NewOrder().instrument(1).clientOrderId(0, ++orders).side(Side.BUY).quantity(1).limit(100));
        }
    }

    private void compareUpTo(final long last) {
        while (plain.nextSequence() <= last) {
            assertThat(plain.next(expected)).isTrue();
            assertThat(ahead.next(actual, lookahead)).isTrue();
            assertThat(actual.buffer()).isEqualTo(expected.buffer());
            assertThat(ahead.chain()).isEqualTo(plain.chain());
        }
    }

    /** Flips a bit of a record's checksum. */
    private void damage(final long sequence) throws IOException {
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            reader.seek(sequence);
            reader.next(expected);
            final Matcher place = Pattern.compile("journal file (.*), offset (\\d+)").matcher(reader.place());
            assertThat(place.matches()).isTrue();
            final long position = Long.parseLong(place.group(2)) + expected.storedLength() - 1;
            try (RandomAccessFile file =
                new RandomAccessFile(reader.directory().resolve(place.group(1)).toFile(), "rw")) {
                file.seek(position);
                final int value = file.read();
                file.seek(position);
                file.write(value ^ 1);
            }
        }
    }
}
