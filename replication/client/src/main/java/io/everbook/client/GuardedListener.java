package io.everbook.client;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

/**
 * Calls the application's listener, and defers any exception until the client has finished its duty cycle. A failure on
 * one event therefore does not cause other events to be lost. It is used only by the client's thread.
 */
final class GuardedListener {
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventListener listener;
    private Tap tap;
    private Throwable error;

    /** Receives each message after the listener, and takes over what the listener throws. */
    interface Tap {
        void onMessage(DirectBuffer buffer, int offset);

        void onError(Throwable thrown);
    }

    GuardedListener(final EventListener listener) {
        this.listener = listener;
    }

    void tap(final Tap next) {
        tap = next;
    }

    void onMessage(final DirectBuffer buffer, final int offset) {
        try {
            dispatcher.dispatch(buffer, offset, listener);
        } catch (final Throwable thrown) {
            keep(thrown);
        }
        if (null != tap) {
            tap.onMessage(buffer, offset);
        }
    }

    void onBlock(final DirectBuffer buffer, final int blockOffset) {
        onMessage(buffer, blockOffset - MessageHeaderDecoder.ENCODED_LENGTH);
    }

    void onLoss(final LossListener losses, final Loss loss) {
        try {
            losses.onLoss(loss);
        } catch (final Throwable thrown) {
            keep(thrown);
        }
    }

    void rethrow() {
        if (null != error) {
            final Throwable thrown = error;
            error = null;
            LangUtil.rethrowUnchecked(thrown);
        }
    }

    private void keep(final Throwable thrown) {
        if (null != tap) {
            tap.onError(thrown);
        } else if (null == error) {
            error = thrown;
        } else if (error != thrown) {
            error.addSuppressed(thrown);
        }
    }
}
