package io.everbook.gateway.fix;

import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.GatewayRemarks;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * One connection's copy of the reports of a participant, or of all participants for the operator. It chooses between
 * persistent and temporary sequence numbers, and changes to temporary ones if another connection resets the persistent
 * ones.
 */
final class DropCopy implements Service {
    /** In a Logon: the connection leaves the participant's persistent numbers alone. */
    static final int TEMPORARY_NUMBERS = 9080;
    private static final int CLIENT_ID = 3;

    private Service current;

    DropCopy(
        final FixConnection connection, final GatewayContext gateway, final GatewayRemarks remarks,
        final DropCopyOutboxes copies, final int participant, final Message logon) {
        final Supplier<TransientDropCopy> switchToTemporary = () -> {
            final TransientDropCopy temporary = new TransientDropCopy(connection, copies, participant);
            current = temporary;
            return temporary;
        };
        final boolean isTemporary = !remarks.isAvailable()
            || "Y".equals(logon.getOptionalString(TEMPORARY_NUMBERS).orElse(""))
            || PersistentService.resets(logon) && "0".equals(logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(""))
            || ReportReplay.DROP_COPY.refusal(logon, copies.of(participant), gateway.exchange()) != null;
        current = isTemporary ? switchToTemporary.get()
            : new PersistentDropCopy(connection, gateway, remarks, copies, participant, switchToTemporary);
    }

    /** Returns the drop copy's body for a stored message. An ExecutionReport names its session. */
    static String bodyOf(final StoredMessage stored) {
        return stored.type() != '8' ? stored.body()
            : Parties.withParty(stored.body(), stored.session(), CLIENT_ID).add(Tags.COPY_MSG_INDICATOR, 'Y')
                .toString();
    }

    @Override
    public int nextIncoming() {
        return current.nextIncoming();
    }

    @Override
    public long nextOutgoing() {
        return current.nextOutgoing();
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        current.open(logon, nextIncoming);
    }

    @Override
    public void originate(final char type, final Message message, final int nextIncoming) {
        current.originate(type, message, nextIncoming);
    }

    @Override
    public void onRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        current.onRequest(type, request);
    }

    @Override
    public void onResendRequest(final long from, final long to) {
        current.onResendRequest(from, to);
    }

    @Override
    public boolean pump() {
        return current.pump();
    }

    @Override
    public boolean hasUnsentAdmin() {
        return current.hasUnsentAdmin();
    }

    @Override
    public void tick(final long nowNs) {
        current.tick(nowNs);
    }

    @Override
    public void onClosed() {
        current.onClosed();
    }
}
