package io.everbook.gateway.stream;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCounted;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Writes to one subscriber in order, whether the gateway's thread or a delivery thread owns its channel. Only the
 * gateway's thread calls the public methods.
 */
public final class SocketWriter {
    private static final long LINGER_S = 1;

    private final Channel channel;
    private final BiConsumer<WebSocketCloseStatus, String> onRefused;
    private DeliveryThread thread;

    // These fields belong to the delivery thread, once there is one.
    private final List<Runnable> queued = new ArrayList<>();
    private boolean hasMoved;
    private boolean isShut;

    /**
     * Creates a writer. If a message cannot be sent, it sends no later one and calls the callback, which must close the
     * connection. That call is made by the thread that owns the channel.
     */
    public SocketWriter(final Channel channel, final BiConsumer<WebSocketCloseStatus, String> onRefused) {
        this.channel = channel;
        this.onRefused = onRefused;
    }

    /** Queues a frame, and takes over the duty to release it. */
    public void send(final WebSocketFrame frame) {
        inTurn(() -> write(frame));
    }

    /** Writes the queued frames to the socket, unless a delivery thread does that. */
    public void flush() {
        if (thread == null) {
            channel.flush();
        }
    }

    /** Sends a close frame and closes the socket: at once, or a second after the frame is written if it lingers. */
    public void close(final WebSocketCloseStatus status, final String reason, final boolean lingers) {
        inTurn(() -> {
            isShut = true;
            channel.writeAndFlush(new CloseWebSocketFrame(status, reason)).addListener(written -> {
                if (lingers) {
                    channel.eventLoop().schedule(() -> channel.close(), LINGER_S, TimeUnit.SECONDS);
                }
            });
            if (!lingers) {
                channel.close();
            }
        });
    }

    private void inTurn(final Runnable output) {
        if (thread == null) {
            output.run();
        } else {
            thread.submit(() -> queue(output));
        }
    }

    /** Returns null until the first subscription. */
    DeliveryThread thread() {
        return thread;
    }

    void moveTo(final DeliveryThread owner) {
        thread = owner;
        owner.adopt(channel, () -> {
            hasMoved = true;
            owner.schedule(this);
        });
    }

    /** Takes over one reference to frames that other sockets send too. */
    void queueShared(final ByteBuf frames) {
        queue(() -> write(frames.duplicate()));
    }

    private void queue(final Runnable output) {
        if (queued.isEmpty() && hasMoved) {
            thread.schedule(this);
        }
        queued.add(output);
    }

    void writeQueued() {
        queued.forEach(Runnable::run);
        queued.clear();
        channel.flush();
    }

    private void write(final ReferenceCounted frames) {
        if (!isShut && !channel.isWritable() && !channel.flush().isWritable()) {
            refuse(WebSocketCloseStatus.POLICY_VIOLATION, "messages are not read fast enough");
        }
        if (isShut) {
            frames.release();
        } else {
            channel.write(frames);
        }
    }

    void refuse(final WebSocketCloseStatus status, final String reason) {
        if (!isShut) {
            isShut = true;
            onRefused.accept(status, reason);
        }
    }
}
