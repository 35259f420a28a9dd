package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.CancelOnDisconnect;
import io.everbook.gateway.upstream.RequestCallback;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The order entry service of one FIX connection. It takes over the trading session by writing a greeting, a Remark that
 * identifies the connection, to the log. From that record on, the log determines the client's next MsgSeqNum, and no
 * command of an earlier connection can be decided. It runs on the gateway's thread.
 */
final class OrderEntry extends PersistentService implements RequestCallback {
    private static final int UNDECIDED_MAX = 512;

    private final int session;
    private final BooleanSupplier holdsSession;
    private final RequestQueue queue;
    private final CancelOnDisconnect cancelOnDisconnect;
    private final TradingStatus status;
    private String replayAfter;
    private long greeting;
    private int undecided;

    OrderEntry(
        final FixConnection connection, final GatewayContext gateway, final Outbox outbox,
        final int session) {
        super(connection, gateway, outbox);
        this.session = session;
        holdsSession = () -> outbox.holder() == greeting && !connection.isReplaced();
        queue = new RequestQueue(gateway.correlator(), session, holdsSession, this);
        status = TradingStatus.journaled(gateway.exchange(), connection);
        cancelOnDisconnect = new CancelOnDisconnect(
            gateway.exchange(), gateway.correlator(), session, connection::isOpen, holdsSession, connection::refuse);
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        final String grace = logon.getOptionalString(Tags.CANCEL_ON_DISCONNECT).orElse("0");
        if (!grace.matches("0|[1-9]\\d{3,7}")) {
            connection.refuse("CancelOnDisconnect (9013) must be 0, or from 1000 to 99999999 milliseconds");
            return;
        }
        if (continuesUnknownNumbers(logon)) {
            connection.refuse("the session's sequence numbers are older than the journal; log on with ResetSeqNumFlag"
                + " (141)");
            return;
        }
        final String refusal = ReportReplay.ORDER_ENTRY.refusal(logon, outbox, gateway.exchange());
        if (refusal != null) {
            connection.refuse(refusal);
            return;
        }
        final Memo memo = new Memo().add(Memo.GREETING, 1)
            .add(Outboxes.LOGON_NUMBER, resets(logon) ? null : numberOf(logon));
        greeting = gateway.correlator().submit(session, new Remark(), memo, connection::isOpen,
            new RequestCallback() {
                @Override
                public void onDecided(final Decision decision) {
                    onGreeted(logon, TimeUnit.MILLISECONDS.toNanos(Long.parseLong(grace)), nextIncoming);
                }

                @Override
                public void onFailed(final String reason, final boolean isInDoubt) {
                    connection.refuse(reason);
                }
            });
    }

    private void onGreeted(final Message logon, final long askedGraceNs, final IntConsumer nextIncoming) {
        if (!holdsSession.getAsBoolean()) {
            connection.refuse("MsgSeqNum too low, expecting " + outbox.nextIncoming());
        } else if (connection.isOpen()) {
            outbox.reader(this);
            replayAfter = ReportReplay.ORDER_ENTRY.after(logon, outbox, gateway.exchange());
            cancelOnDisconnect.start(askedGraceNs, System.nanoTime());
            nextIncoming.accept(outbox.isNumbered() ? outbox.nextIncoming() : 1);
        }
    }

    @Override
    public void tick(final long nowNs) {
        cancelOnDisconnect.tick(nowNs);
        status.tick();
    }

    TradingStatus status() {
        return status;
    }

    @Override
    public void originate(final char type, final Message message, final int nextIncoming) {
        final Memo memo = describe(message, numbered(type, nextIncoming)).add(ReportReplay.AFTER, replayAfter);
        replayAfter = null;
        submit(new Remark(), memo, new RequestCallback() {
            @Override
            public void onDecided(final Decision decision) {
                if (memo.get(ReportReplay.AFTER) != null) {
                    reader.beginAtReset();
                }
                reader.begin();
                OrderEntry.this.onDecided(decision);
            }

            @Override
            public void onFailed(final String reason, final boolean isInDoubt) {
                OrderEntry.this.onFailed(reason, isInDoubt);
            }
        });
    }

    private Memo numbered(final char type, final int nextIncoming) {
        final Memo memo = memoOf(type, nextIncoming);
        return !outbox.isNumbered() ? memo
            : memo.add(Outboxes.LAST_EVENT, gateway.exchange().orderCache(session).lastEvent())
                .add(Outboxes.NEXT_NUMBER, outbox.numberOf(outbox.count()));
    }

    @Override
    public void onRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        switch (type) {
            case 'e' -> connection.metrics().record(type, System.nanoTime(), status.onSecurityRequest(request));
            case 'g' -> connection.metrics().record(type, System.nanoTime(), status.onSessionRequest(request));
            default -> onOrderRequest(type, request);
        }
    }

    private void onOrderRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        final OrderRequest step = new OrderRequest(gateway.exchange(), session, queue, type, request,
            numbered(OrderRequest.memoType(type), request.getHeader().getInt(Tags.MSG_SEQ_NUM) + 1),
            connection.metrics());
        if (request.getHeader().getInt(Tags.MSG_SEQ_NUM) < outbox.lostBelow()) {
            step.refuseIfTrading(ReportCorrections.LOST);
        } else if (connection.isStale(request)) {
            step.refuseIfTrading("STALE");
        }
        countUndecided();
        cancelOnDisconnect.beforeRequest();
        queue.add(step);
    }

    /** A command that marks messages as received must not overtake a request that waits. */
    private void submit(final Command<?> command, final Memo memo, final RequestCallback callback) {
        countUndecided();
        queue.inTurn(() -> gateway.correlator().submit(session, command, memo, holdsSession, callback));
    }

    private void countUndecided() {
        if (++undecided == UNDECIDED_MAX) {
            connection.reads(false);
        }
    }

    @Override
    public void onDecided(final Decision decision) {
        if (--undecided == UNDECIDED_MAX / 2) {
            connection.reads(true);
        }
        connection.wake();
    }

    /** The client resends the failed message and all later ones after its next Logon. */
    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        greeting = 0;
        connection.refuse(reason);
    }

    @Override
    public boolean hasUnsentAdmin() {
        return undecided > 0 || reader.isBehind();
    }

    @Override
    public void onClosed() {
        super.onClosed();
        cancelOnDisconnect.onClosed();
    }
}
