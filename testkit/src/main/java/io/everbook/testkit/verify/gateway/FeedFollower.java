package io.everbook.testkit.verify.gateway;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.journal.Journals;
import io.everbook.protocol.FeedOrderAddedDecoder;
import io.everbook.protocol.FeedOrderReducedDecoder;
import io.everbook.protocol.FeedOrderRemovedDecoder;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.protocol.FeedSnapshotPacketDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the book of the order-by-order feed, and compares it with one from the journal. It is not thread-safe. */
final class FeedFollower extends SoupLine {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** By display id, which rises along a level. */
    private final Map<Long, Shown> orders = new TreeMap<>();
    private final Providers providers;
    private final List<String> complaints;
    private long lastPacket;
    private long packets;

    record Shown(Side side, long price, long quantity) {
        private Shown with(final long newQuantity) {
            return new Shown(side, price, newQuantity);
        }
    }

    FeedFollower(final Providers providers, final List<String> complaints) {
        super(0);
        this.providers = providers;
        this.complaints = complaints;
    }

    @Override
    int port(final int at) {
        return providers.feedPort(at);
    }

    @Override
    void logOn() throws IOException {
        login(1);
    }

    @Override
    public void loginAccepted(final SoupBinTCPClient session, final SoupBinTCP.LoginAccepted accepted) {
    }

    @Override
    void onEnded() {
        orders.clear();
    }

    @Override
    void onMessage(final UnsafeBuffer packet) {
        for (int at = 0; at < packet.capacity(); at += header.encodedLength() + header.blockLength()) {
            switch (header.wrap(packet, at).templateId()) {
                case FeedSnapshotPacketDecoder.TEMPLATE_ID ->
                    lastPacket = new FeedSnapshotPacketDecoder().wrapAndApplyHeader(packet, at, header).packetNumber();
                case FeedPacketDecoder.TEMPLATE_ID -> {
                    packets++;
                    if (new FeedPacketDecoder().wrapAndApplyHeader(packet, at, header).packetNumber() != ++lastPacket) {
                        complaints.add("the feed has a gap before packet " + lastPacket);
                    }
                }
                case FeedOrderAddedDecoder.TEMPLATE_ID -> {
                    final FeedOrderAddedDecoder added =
                        new FeedOrderAddedDecoder().wrapAndApplyHeader(packet, at, header);
                    orders.put(added.displayId(), new Shown(added.side(), added.price(), added.quantity()));
                }
                case FeedOrderReducedDecoder.TEMPLATE_ID -> {
                    final FeedOrderReducedDecoder reduced =
                        new FeedOrderReducedDecoder().wrapAndApplyHeader(packet, at, header);
                    orders.computeIfPresent(reduced.displayId(), (id, order) -> order.with(reduced.quantity()));
                }
                case FeedOrderRemovedDecoder.TEMPLATE_ID ->
                    orders.remove(new FeedOrderRemovedDecoder().wrapAndApplyHeader(packet, at, header).displayId());
                default -> {
                }
            }
        }
    }

    long packets() {
        return packets;
    }

    List<Shown> book() {
        return byPriority(orders);
    }

    /** Returns the book according to the events of a journal that has only plain limit orders. */
    static List<Shown> bookOf(final Path directory) {
        final Map<Long, Shown> live = new LinkedHashMap<>();
        final EventDispatcher dispatcher = new EventDispatcher();
        final EventListener listener = new EventListener() {
            @Override
            public void onOrderAccepted(final OrderAcceptedDecoder event) {
                live.put(event.orderId(), new Shown(event.side(), event.price(), event.quantity()));
            }

            @Override
            public void onOrderExecuted(final OrderExecutedDecoder event) {
                live.compute(event.orderId(),
                    (id, order) -> event.leavesQuantity() == 0 ? null : order.with(event.leavesQuantity()));
            }

            @Override
            public void onOrderCancelled(final OrderCancelledDecoder event) {
                live.remove(event.orderId());
            }
        };
        try (JournalReader journal = Journals.open(directory)) {
            for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
                dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), listener);
            }
        }
        return byPriority(live);
    }

    private static List<Shown> byPriority(final Map<Long, Shown> oldestFirst) {
        return oldestFirst.values().stream().sorted(Comparator.comparing(Shown::side).thenComparingLong(Shown::price))
            .toList();
    }
}
