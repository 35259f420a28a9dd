package io.everbook.client;

import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.KeyRight;
import io.everbook.api.Xxh64;
import io.everbook.protocol.Side;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class JournalClientTest implements JournalListener {
    private static final int READER = 3;
    private static final int ORDERS = 100;

    private long chain;
    private long records;
    private long bytes;
    private int leaders;

    @Test
    void shouldReceiveIntactRecordsInFewerBytesFromEveryLeader(@TempDir final Path directory) {
        try (ClientsOfThreeSites three = new ClientsOfThreeSites("compact-records")) {
            three.start(10);
            defineKey(three);
            final ExchangeClient trader = three.open(three.config(10, new EventTape()));
            try (JournalClient reader = new JournalClient(three.config(1, new EventTape()).participant(READER)
                .secret(TestCluster.PRIVATE_KEY), directory.resolve("snapshot"), this)) {
                three.await("the first leader", () -> reader.poll() == 0 && reader.isLevel());
                assertThat(sentShare(three, trader, reader)).isBetween(0.1, 0.6);

                three.sites.process(three.sites.awaitLeader()).kill();
                three.await("the next leader", () -> reader.poll() == 0 && leaders > 1 && reader.isLevel());
                sentShare(three, trader, reader);
                assertThat(sentShare(three, trader, reader)).isBetween(0.1, 0.6);
            } finally {
                three.closeClients();
            }
            three.sites.succeeded();
        }
    }

    private static void defineKey(final ClientsOfThreeSites three) {
        final ExchangeClient operator =
            three.open(three.config(1, new EventTape()).participant(1).secret(TestCluster.OPERATOR_SECRET));
        operator.submit(new DefineParticipant().participant(READER));
        operator.submit(new DefineKey().participant(READER).name("reader").proof(TestCluster.PUBLIC_KEY)
            .rights(KeyRight.TRADER, KeyRight.JOURNAL));
        three.await("the reader's key", () -> operator.unanswered() == 0);
        three.closeClients();
    }

    private double sentShare(final ClientsOfThreeSites three, final ExchangeClient trader, final JournalClient reader) {
        final long sentBefore = reader.liveBytes();
        final long bytesBefore = bytes;
        final long last = records + ORDERS;
        three.submitAll(trader, Side.BUY, ORDERS);
        three.await("the orders' records", () -> reader.poll() == 0 && records >= last && trader.unanswered() == 0);
        return (double) (reader.liveBytes() - sentBefore) / (bytes - bytesBefore);
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        chain = Xxh64.hash(buffer, offset, length - Long.BYTES, chain);
        assertThat(buffer.getLong(offset + length - Long.BYTES)).isEqualTo(chain);
        records++;
        bytes += length;
    }

    @Override
    public void onLeader() {
        leaders++;
    }

    @Override
    public void onBeginning(final Path snapshot) {
    }

    @Override
    public void onTrouble(final String reason) {
    }
}
