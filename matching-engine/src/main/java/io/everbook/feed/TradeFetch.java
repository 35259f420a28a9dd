package io.everbook.feed;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MissedTradeDecoder;
import io.everbook.protocol.MissedTradesDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Deque;

/** Fetches missed trades for a receiver, one range of records at a time, and delivers them in order. */
final class TradeFetch {
    private final Deque<Records> wanted = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MissedTradeDecoder trade = new MissedTradeDecoder();
    private final ReceiverTimes times;
    private final FeedRequests requests;
    private final MarketDataListener listener;
    private boolean asked;
    private long from;
    private long nextSequence;
    private int nextTrade;
    private long askAtNs;
    private int inVain;

    private record Records(long from, int fromTrade, long to) {
    }

    TradeFetch(final ReceiverTimes times, final FeedRequests requests, final MarketDataListener listener) {
        this.times = times;
        this.requests = requests;
        this.listener = listener;
    }

    void add(final long fromSequence, final int fromTrade, final long toSequence) {
        wanted.add(new Records(fromSequence, fromTrade, toSequence));
        if (wanted.size() == 1) {
            begin();
        }
    }

    private void begin() {
        final Records records = wanted.peek();
        if (records != null) {
            from = records.from;
            nextSequence = from;
            nextTrade = records.fromTrade;
            asked = false;
            inVain = 0;
        }
    }

    /** Sends a request if one is due. */
    boolean ask(final long nowNs) {
        if (wanted.isEmpty() || asked && nowNs - askAtNs < 0) {
            return false;
        }
        if (inVain == times.retries()) {
            end("no publisher returned the trades from sequence " + nextSequence + " on");
            return false;
        }
        asked = true;
        inVain++;
        askAtNs = nowNs + times.retryNs();
        requests.missedTrades(nextSequence, nextTrade, wanted.element().to);
        return true;
    }

    /** Accepts a part of a response, if it is the next one. */
    void onTrades(
        final MissedTradesDecoder part, final DirectBuffer buffer, final int offset, final int end, final long nowNs) {
        if (wanted.isEmpty() || !isNext(part)) {
            return;
        }
        deliver(buffer, offset, end);
        nextSequence = part.nextSequence();
        nextTrade = part.nextTrade();
        inVain = 0;
        if (nextSequence > wanted.element().to) {
            end(null);
        } else if (part.endOfAnswer() == 1) {
            askAtNs = nowNs;
        }
    }

    /**
     * The part must make progress, starting at the end of the previous one or at the start of the journal if that is
     * later.
     */
    private boolean isNext(final MissedTradesDecoder part) {
        final boolean goesOn = part.nextSequence() > part.fromSequence()
            || part.nextSequence() == part.fromSequence() && part.nextTrade() > part.fromTrade();
        if (goesOn && part.fromSequence() == part.firstSequence() && part.firstSequence() > nextSequence) {
            from = part.firstSequence();
            return part.fromTrade() == 0;
        }
        return goesOn && part.fromSequence() == nextSequence && part.fromTrade() == nextTrade;
    }

    private void deliver(final DirectBuffer buffer, final int offset, final int end) {
        int at = offset;
        while (FeedInput.isMessage(header, buffer, at, end - at)) {
            final int next = at + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            if (FeedInput.is(header, MissedTradeDecoder.TEMPLATE_ID, MissedTradeDecoder.BLOCK_LENGTH)) {
                listener.onMissedTrade(trade.wrapAndApplyHeader(buffer, at, header));
            }
            at = next;
        }
    }

    private void end(final String fault) {
        final Records records = wanted.remove();
        final long first = from;
        final long last = Math.min(nextSequence - 1, records.to);
        begin();
        final String gone = first == records.from ? null
            : "the trades before sequence " + first + ": the journal begins there";
        listener.onMissedTradesEnd(first, last, gone == null ? fault : fault == null ? gone : gone + "; " + fault);
    }
}
