package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.Memos;
import io.everbook.api.NewOrder;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.state.Memo;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

/** Requests that take several commands. */
class MassRequestTest extends GatewayFixture {
    @Test
    void shouldMarkNoMessageAsReceivedUntilTheMassCancelIsDone() {
        final FixClient ann = trader(ANN);

        ann.write(ann.frame("q", FixClient.now(), "11=all|530=7|60=" + FixClient.now()), false);
        ann.send("1", "112=later");

        expect(ann, "35=r|531=7|533=0");
        expect(ann, "35=0|112=later");
        assertThat(journal()).isEqualTo(" 2 part 3 4");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFinishAMassCancelThatAnotherGatewayBegan() {
        final FixClient first = trader(ANN);
        expect(first.send("D", FixClient.order("buy", 1, "50")), "150=0");
        expect(first.send("D", FixClient.order("sell", 2, "60")), "150=0");
        submit(ANN, Stream.of(new MassCancel().side(Side.BUY).memo(new Memo().add(Memo.PART_OF, "5 all").bytes())));
        expect(first, "11=buy|150=4");
        restart(gatewayConfig());

        final FixClient again = line(ANN, "EVERBOOK").next(5).logOn(signers.get(ANN), "");
        expect(again, "35=A");
        expect(again, "35=2|7=4");
        again.next(4).send("q", "43=Y|122=20200101-00:00:00|11=all|530=7|60=20200101-00:00:00");

        expect(again, "11=sell|150=4");
        expect(again, "35=r|531=7|533=2");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportTheStatusOfMoreOrdersThanItPipelines() {
        final int count = 600;
        submit(ANN, IntStream.rangeClosed(1, count)
            .mapToObj(i -> new NewOrder().instrument(1).clientOrderId("o" + i).limit(10_000).quantity(100_000)));

        final FixClient ann = trader(ANN).send("AF", "584=all|585=7");

        IntStream.rangeClosed(1, count)
            .forEach(i -> expect(ann, "11=o" + i + "|911=600|912=" + (i < count ? 'N' : 'Y')));
    }

    private void submit(final int session, final Stream<Command<?>> commands) {
        served.exchange().call(exchange -> {
            commands.forEach(exchange.logon(session, new EventListener() { })::submit);
            return null;
        }).join();
    }

    /** The parts of mass requests, and the MsgSeqNums that a gateway would expect after each record. */
    private String journal() {
        final StringBuilder marks = new StringBuilder();
        final Pattern mark = Pattern.compile("\\b" + Outboxes.NEXT_INCOMING + "=(\\d+)|\\b" + Memo.PART_OF + '=');
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            journal.seek(1);
            for (long left = journal.lastSequence(); left > 0; left--) {
                mark.matcher(new String(Objects.requireNonNullElse(Memos.of(journal.next()), new byte[0]), US_ASCII))
                    .results().forEach(found -> marks.append(' ').append(Objects.toString(found.group(1), "part")));
            }
        }
        return marks.toString();
    }
}
