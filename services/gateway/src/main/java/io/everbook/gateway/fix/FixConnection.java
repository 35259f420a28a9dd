package io.everbook.gateway.fix;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.Listeners;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import quickfix.FieldNotFound;
import quickfix.Message;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The life cycle of one FIX client's socket. It joins the socket, the {@link SessionLayer} and the {@link Service}. It
 * runs on the gateway's thread.
 */
final class FixConnection extends SimpleChannelInboundHandler<FixFrameDecoder.Frame> {
    private static final int HELD_MAX = 256;

    /** Messages that arrived before the Logon response was written. */
    private final Deque<FixFrameDecoder.Frame> held = new ArrayDeque<>();
    private final FixAcceptor acceptor;
    private final Channel channel;
    private State state = State.CONNECTED;
    private long sinceNs = System.nanoTime();
    private InboundMessage logon;
    private long logonNs;
    private FixMessageWriter writer;
    private Service service;
    private SessionLayer layer;
    private boolean isReplaced;
    private boolean explainsRefusal;
    private boolean serviceReads = true;
    private boolean isAwake;
    private boolean isDraining;

    /** A connection only moves down this list. */
    private enum State {
        CONNECTED(10),
        /** The check of the credentials always completes, but may wait for many others. */
        AUTHENTICATING(Long.MAX_VALUE),
        /** The Logon has been submitted to the log, and its record has not arrived yet. */
        LOGGING_ON(60),
        ACTIVE(Long.MAX_VALUE),
        /** The gateway waits for the client to confirm a Logout. */
        LOGGING_OUT(2),
        /** The last messages are being written. */
        CLOSING(2),
        CLOSED(Long.MAX_VALUE);

        private final long timeoutS;

        State(final long timeoutS) {
            this.timeoutS = timeoutS;
        }
    }

    FixConnection(final FixAcceptor acceptor, final Channel channel) {
        this.acceptor = acceptor;
        this.channel = channel;
    }

    Channel channel() {
        return channel;
    }

    FixRequestMetrics metrics() {
        return acceptor.metrics();
    }

    FixMessageWriter writer() {
        return writer;
    }

    /** Returns null unless the connection is logged on. */
    Service service() {
        return layer != null && isOpen() ? service : null;
    }

    String address() {
        return GatewayContext.address(channel);
    }

    boolean isOpen() {
        return state.compareTo(State.ACTIVE) <= 0 && channel.isActive();
    }

    /** The MsgSeqNum that the client must send next, or 0 unless the connection is logged on. */
    int nextIncoming() {
        return service() == null ? 0 : layer.nextIncoming();
    }

    /** Whether a request is a retransmission that is too old to be executed. Both times are by the client's clock. */
    boolean isStale(final Message request) throws FieldNotFound {
        final Message.Header header = request.getHeader();
        final Duration maxAge = acceptor.settings().maxResendAge();
        return !maxAge.isZero() && header.isSetField(Tags.ORIG_SENDING_TIME) && maxAge.compareTo(Duration.between(
            header.getUtcTimeStamp(Tags.ORIG_SENDING_TIME), header.getUtcTimeStamp(Tags.SENDING_TIME))) < 0;
    }

    /** Lets the service apply back pressure. */
    void reads(final boolean isEnabled) {
        serviceReads = isEnabled;
        updateReading();
    }

    private void updateReading() {
        channel.config().setAutoRead(serviceReads && held.size() < HELD_MAX);
    }

    /** Sets whether a refusal of the Logon may be explained in a Logout with MsgSeqNum 1. */
    void explainsRefusal(final boolean isSafe) {
        explainsRefusal = isSafe;
    }

    /** A newer connection takes the session over. No request of this one may enter the log after that one's Logon. */
    void replace() {
        isReplaced = true;
        refuse("the session has logged on through another connection");
    }

    boolean isReplaced() {
        return isReplaced;
    }

    private void advance(final State next) {
        if (next.compareTo(state) > 0) {
            state = next;
            sinceNs = System.nanoTime();
        }
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FixFrameDecoder.Frame frame) {
        if (state == State.CONNECTED) {
            advance(State.AUTHENTICATING);
            logonNs = sinceNs;
            logon = acceptor.parser().parse(frame);
            writer = new FixMessageWriter(channel, logon, acceptor.settings().hasMicroseconds(), this::onWritten);
            acceptor.logons().take(this, logon);
        } else if (state == State.LOGGING_OUT) {
            layer.onMessageAfterLogout(acceptor.parser().parse(frame));
        } else if (isOpen()) {
            held.addLast(frame);
            processHeld();
        }
    }

    private void processHeld() {
        while (state == State.ACTIVE && !held.isEmpty()) {
            layer.onMessage(acceptor.parser().parse(held.removeFirst()));
        }
        updateReading();
    }

    /** Starts the service for an accepted Logon. The key is null if the service needs none. */
    void serve(final Service chosen, final ParticipantKey authenticated) {
        service = chosen;
        if (authenticated != null && isOpen()) {
            acceptor.keys().put(this, authenticated, cause -> logOut(cause.text()));
        }
        advance(State.LOGGING_ON);
        chosen.open(logon.fields(), expected -> {
            if (!logon.isResetLogon() && logon.sequenceNumber() < expected) {
                refuse(SessionLayer.tooLow(expected, logon.sequenceNumber()));
            } else if (isOpen()) {
                layer = new SessionLayer(this, chosen, logon, expected, System.nanoTime());
                layer.acceptLogon(logon);
                acceptor.onLoggedOn(this);
                metrics().record(MsgTypes.LOGON, logonNs, null);
            }
        });
    }

    /** Sends a message with the service's next sequence number. */
    void originate(final char type, final Map<Integer, String> fields) {
        if (isOpen()) {
            final Message message = new Message();
            fields.forEach(message::setString);
            service.originate(type, message, layer.nextIncoming());
        }
    }

    /** Sends a Logout, and closes when the client confirms it or a timeout passes. */
    void logOut(final String reason) {
        if (state == State.ACTIVE) {
            warn("logged out: " + reason);
            originate(MsgTypes.LOGOUT, Map.of(Tags.TEXT, reason));
            advance(State.LOGGING_OUT);
        } else if (isOpen()) {
            refuse(reason);
        }
    }

    /** Logs out after all pending responses. The drain has its own timeout for them. */
    void drain() {
        isDraining = true;
        logOut(FixAcceptor.DRAINING);
    }

    private boolean hasUnsentOutput() {
        return layer != null && (service.hasUnsentAdmin() || channel.bytesBeforeUnwritable() < Listeners.UNSENT_MAX);
    }

    /** Sends a Logout because of a protocol error, and closes without waiting for a confirmation. */
    void abort(final String reason) {
        logOut(reason);
        end();
    }

    /** Closes when all pending messages have been written. */
    void end() {
        advance(State.CLOSING);
        wake();
    }

    /** Logs the reason and closes at once. A Logout outside the sequence could make the client miss a report. */
    void refuse(final String reason) {
        if (isOpen()) {
            warn((layer == null ? "logon refused: " : "disconnected: ") + reason);
            if (layer == null && logon != null) {
                metrics().record(MsgTypes.LOGON, logonNs, FixRequestMetrics.Rejection.LOGON_REFUSED);
            }
            if (layer == null && explainsRefusal) {
                writer.send(MsgTypes.LOGOUT, 1, new Body().add(Tags.TEXT, Memo.printable(reason)).toString());
            }
        }
        close();
    }

    /** Closes at once, without a message. */
    void close() {
        advance(State.CLOSED);
        if (writer != null) {
            writer.flush();
        }
        channel.close();
    }

    void warn(final String text) {
        final String names = logon == null || logon.isGarbled() ? ""
            : logon.get(Tags.SENDER_COMP_ID) + "->" + logon.get(Tags.TARGET_COMP_ID) + " ";
        acceptor.warn("FIX " + Memo.printable(names) + "from " + address() + ": " + Memo.printable(text));
    }

    private void onWritten() {
        if (layer != null) {
            layer.timer().onSent();
        }
        wake();
    }

    /** Schedules {@link #flush} for this duty cycle. */
    void wake() {
        if (!isAwake) {
            isAwake = true;
            acceptor.wake(this);
        }
    }

    void flush() {
        final boolean hasMore = layer != null && channel.isActive() && service.pump();
        isAwake = false;
        writer.flush();
        if (state == State.LOGGING_ON && writer.logonNumber() > 0) {
            advance(State.ACTIVE);
            layer.onLogonWritten();
            processHeld();
            wake();
        } else if (hasMore) {
            wake();
        } else if (state == State.CLOSING && !service.hasUnsentAdmin()) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    void tick(final long nowNs) {
        if (isDraining && hasUnsentOutput()) {
            sinceNs = nowNs;
        } else if (nowNs - sinceNs > TimeUnit.SECONDS.toNanos(state.timeoutS)) {
            refuse("not logged on within " + state.timeoutS + " s");
        } else if (service() != null) {
            service.tick(nowNs);
            if (!serviceReads && !writer.isSlow()) {
                // The client's messages wait in the socket because of the gateway.
                layer.timer().onReceived();
            }
            if (state == State.ACTIVE) {
                layer.tick(nowNs);
            }
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        if (writer != null) {
            wake();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            acceptor.warn("a FIX connection was closed because of " + cause);
        }
        close();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        advance(State.CLOSED);
        if (service != null) {
            service.onClosed();
        }
        held.clear();
        if (layer != null) {
            layer.discardQueued();
        }
        acceptor.onClosed(this);
    }
}
