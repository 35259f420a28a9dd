package io.everbook.feed;

import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineAsset;
import io.everbook.api.InstrumentDecimals;
import io.everbook.api.SetName;
import io.everbook.api.TradingSession;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.NameKind;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class FeedNamesTest {
    @TempDir
    private Path directory;

    private MarketDataPublisher publisher;
    private MarketDataReceiver receiver;

    @Test
    void shouldCarryPublicNamesLiveInSnapshotsAndThroughASavedState() {
        try (FeedMarket market = new FeedMarket(directory, 1); JournalReader reader = market.reader()) {
            final TradingSession operator = market.operator();
            operator.submit(new ChangeInstrumentTerms().instrument(1).decimals(2, 8, 8, 6));
            operator.submit(new SetName().kind(NameKind.INSTRUMENT).id(1).name("BTC/USDT"));
            operator.submit(new SetName().kind(NameKind.ASSET).id(1).name("BTC"));
            operator.submit(new SetName().kind(NameKind.PARTICIPANT).id(1).name("Private"));
            operator.submit(new DefineAsset().asset(2).decimals(6));
            publisher = new MarketDataPublisher(reader, 1, this::deliver);
            publisher.catchUp(Integer.MAX_VALUE);
            publisher.save(directory.resolve("saved"));
            publisher = new MarketDataPublisher(reader, 1, this::deliver);
            publisher.restore(directory.resolve("saved"));

            receiver = new MarketDataReceiver(1, FeedChannel.TOP, ReceiverTimes.DEFAULT, new MarketDataListener() { },
                (channel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, this::deliver));
            receiver.poll(0);
            assertThat(receiver.instrument(1).facts().symbol()).isEqualTo("BTC/USDT");
            assertThat(receiver.instrument(1).facts().decimals()).isEqualTo(new InstrumentDecimals(2, 8));
            assertThat(receiver.asset(1)).isEqualTo(new AssetFacts(1, "BTC", -1));
            assertThat(receiver.asset(2)).isNull();

            final long numbered = receiver.instrument(1).sequence();
            operator.submit(new SetName().kind(NameKind.INSTRUMENT).id(1).name("XBT"));
            operator.submit(new SetName().kind(NameKind.ASSET).id(2).name("USDT"));
            operator.submit(new DefineAsset().asset(1).decimals(8));
            publisher.poll(Integer.MAX_VALUE);
            assertThat(receiver.instrument(1).facts().symbol()).isEqualTo("XBT");
            assertThat(receiver.asset(1)).isEqualTo(new AssetFacts(1, "BTC", 8));
            assertThat(receiver.asset(2)).isEqualTo(new AssetFacts(2, "USDT", 6));
            assertThat(receiver.instrument(1).sequence()).as("older receivers see no gap").isEqualTo(numbered);
        }
    }

    private void deliver(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        receiver.onPacket(buffer, offset, length, 0);
    }
}
