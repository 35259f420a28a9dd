package io.everbook.gateway.binary;

import io.everbook.api.EncodedCommand;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.upstream.Request;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.MassCancelDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Holds one connection's commands until they are decided. The slots are reused, so a command allocates nothing. Reading
 * pauses while too many are in use. It is used only by the gateway's thread.
 */
final class CommandSlots {
    private static final int UNDECIDED_MAX = 1_024;

    private final Deque<Slot> free = new ArrayDeque<>();
    private final EntryConnection connection;
    private final EntryServer server;
    private final RequestCorrelator correlator;
    private final BooleanSupplier isWanted;
    private int undecided;

    CommandSlots(
        final EntryConnection connection, final EntryServer server, final RequestCorrelator correlator,
        final BooleanSupplier isWanted) {
        this.connection = connection;
        this.server = server;
        this.correlator = correlator;
        this.isWanted = isWanted;
    }

    /** Submits a command whose form has been checked. */
    void submit(final DirectBuffer buffer, final int offset, final int length) {
        final Slot slot = free.isEmpty() ? new Slot() : free.removeLast();
        slot.command.copy(buffer, offset, length);
        slot.receivedNs = System.nanoTime();
        server.onSubmitted();
        if (++undecided == UNDECIDED_MAX) {
            connection.channel.config().setAutoRead(false);
        }
        correlator.submit(slot.request);
    }

    int undecided() {
        return undecided;
    }

    private final class Slot implements RequestCallback {
        private final EncodedCommand command = new EncodedCommand();
        private final Request request = new Request(Request.NO_TICKET, connection.session(), command, isWanted, this);
        private long receivedNs;

        @Override
        public void onDecided(final Decision none) {
            release(server.lastRejection());
        }

        @Override
        public void onFailed(final String reason, final boolean isInDoubt) {
            release(RequestMetrics.Failure.UNAVAILABLE);
            // No later command may overtake this one.
            connection.abandon(reason);
        }

        private void release(final Enum<?> rejection) {
            final boolean cancels = command.templateId() == CancelOrderDecoder.TEMPLATE_ID
                || command.templateId() == MassCancelDecoder.TEMPLATE_ID;
            server.metrics(cancels ? RequestMetrics.Kind.CANCEL : RequestMetrics.Kind.ORDER)
                .record(System.nanoTime() - receivedNs, rejection);
            server.onReleased();
            free.addLast(this);
            if (--undecided == UNDECIDED_MAX / 2) {
                connection.channel.config().setAutoRead(true);
            }
        }
    }
}
