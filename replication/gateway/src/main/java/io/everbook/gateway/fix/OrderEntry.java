package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.engine.VenueView;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.link.Asker;
import io.everbook.gateway.venue.Decision;
import io.everbook.gateway.venue.Memo;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * A trading session on one connection. A greeting through the log takes the session from whoever had it; from its
 * record on, the log says what the customer still owes, and nothing of an earlier connection can be decided.
 */
final class OrderEntry implements Service, Asker, Outbox.Reader {
    private static final int UNDECIDED_MAX = 512;
    private static final long GRACE_MIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RENEWALS = 4;

    private final Connection connection;
    private final Lobby lobby;
    private final Outbox outbox;
    private final OutboxReader reader;
    private final int session;
    private final BooleanSupplier holdsSession;
    private final RequestQueue queue;
    private long greeting;
    private boolean hasBegunAnew;
    private int undecided;
    private long graceNs;
    private long renewedNs;

    OrderEntry(final Connection connection, final Lobby lobby, final Outbox outbox, final int session) {
        this.connection = connection;
        this.lobby = lobby;
        this.outbox = outbox;
        this.session = session;
        reader = new OutboxReader(outbox, connection.wire());
        holdsSession = () -> outbox.holder() == greeting;
        queue = new RequestQueue(lobby.desk(), session, holdsSession, this);
    }

    @Override
    public int nextIncoming() {
        return outbox.isNumbered() ? outbox.nextIncoming() : 0;
    }

    @Override
    public long nextOutgoing() {
        return outbox.isNumbered() ? outbox.numberOf(outbox.count()) : lobby.venue().knowsAll() ? 1 : 0;
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        final String grace = logon.getOptionalString(Tags.CANCEL_ON_DISCONNECT).orElse("0");
        if (!grace.matches("0|[1-9]\\d{3,7}")) {
            connection.refuse("CancelOnDisconnect (9013) is 0, or from 1000 to 99999999 milliseconds");
            return;
        }
        final boolean resets = "Y".equals(logon.getOptionalString(Tags.RESET_SEQ_NUM_FLAG).orElse(""));
        final String number = logon.getHeader().getOptionalString(Tags.MSG_SEQ_NUM).orElseThrow();
        if (nextOutgoing() == 0 && Integer.parseInt(number) > 1) {
            connection.refuse("the session's numbers are older than the journal; log on with ResetSeqNumFlag (141)");
            return;
        }
        final Memo memo = new Memo().add(Outboxes.GREETING, 1).add(Outboxes.LOGON_NUMBER, resets ? null : number);
        greeting = lobby.desk().submit(session, new Remark(), memo, connection::isOpen,
            new Asker() {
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
            arm(askedGraceNs);
            nextIncoming.accept(outbox.isNumbered() ? outbox.nextIncoming() : 1);
        }
    }

    /** The dead man's switch cancels for a customer who has left, and for one whose gateway has. */
    private void arm(final long askedNs) {
        final VenueView.SessionTerms terms = lobby.venue().view().session(session);
        final long imposedNs = terms.graceNs() < 0 ? Long.MAX_VALUE : Math.max(GRACE_MIN_NS, terms.graceNs());
        final long shorterNs = Math.min(imposedNs, askedNs == 0 ? Long.MAX_VALUE : askedNs);
        graceNs = shorterNs > Long.MAX_VALUE / 2 ? 0 : shorterNs;
        if (graceNs > 0 || terms.isSwitchSet()) {
            renew(System.nanoTime());
        }
    }

    private void renew(final long nowNs) {
        renewedNs = nowNs;
        submit(new SetDeadMansSwitch().timeoutNs(graceNs + graceNs / RENEWALS), new Memo(), this);
    }

    @Override
    public void tick(final long nowNs) {
        if (graceNs > 0 && nowNs - renewedNs >= graceNs / RENEWALS) {
            renew(nowNs);
        }
    }

    @Override
    public void say(final char type, final Message message, final int nextIncoming) {
        final Memo memo = numbered(type, nextIncoming);
        for (final int tag : Outboxes.SAID) {
            memo.add(tag, message.getOptionalString(tag).orElse(null));
        }
        if (!outbox.isNumbered() && !hasBegunAnew || message.isSetField(Tags.RESET_SEQ_NUM_FLAG)) {
            hasBegunAnew = true;
            memo.add(Outboxes.ANEW, 1);
        }
        submit(new Remark(), memo, new Asker() {
            @Override
            public void onDecided(final Decision decision) {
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
        final Memo memo = new Memo().add(Memo.MSG_TYPE, String.valueOf(type)).add(Outboxes.NEXT_INCOMING, nextIncoming);
        return !outbox.isNumbered() ? memo : memo.add(Outboxes.LAST_EVENT, lobby.venue().seat(session).lastEvent())
            .add(Outboxes.NEXT_NUMBER, outbox.numberOf(outbox.count()));
    }

    @Override
    public void onRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        final OrderRequest step = new OrderRequest(lobby.venue(), session, queue, type, request,
            numbered(OrderRequest.memoType(type), request.getHeader().getInt(Tags.MSG_SEQ_NUM) + 1));
        if (connection.isStale(request)) {
            step.refuseIfTrading("STALE");
        }
        countUndecided();
        queue.add(step);
    }

    /** A command that marks messages as received must not overtake a request that waits. */
    private void submit(final Command<?> command, final Memo memo, final Asker asker) {
        countUndecided();
        if (memo.get(Outboxes.NEXT_INCOMING) == null) {
            lobby.desk().submit(session, command, memo, holdsSession, asker);
        } else {
            queue.inTurn(() -> lobby.desk().submit(session, command, memo, holdsSession, asker));
        }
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

    /** The customer sends it again after its next Logon, and what came behind it. */
    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        greeting = 0;
        connection.refuse(reason);
    }

    @Override
    public void onRow(final long index, final Row row) {
        if (!reader.takes(index, row)) {
            connection.wake();
        }
    }

    @Override
    public void onSuperseded() {
        connection.refuse("the session has logged on by another connection");
    }

    @Override
    public void onResendRequest(final long from, final long to) {
        reader.resend(from, to);
    }

    @Override
    public boolean pump() {
        final boolean hasMore = reader.pump();
        final String forgotten = reader.forgotten();
        if (forgotten != null) {
            connection.say('j', Map.of(Tags.REF_MSG_TYPE, "2", Tags.BUSINESS_REJECT_REASON, "0", Tags.TEXT, forgotten));
        }
        return hasMore;
    }

    @Override
    public boolean isSpeaking() {
        return undecided > 0 || reader.isBehind();
    }

    @Override
    public void onClosed() {
        outbox.leave(this);
    }
}
