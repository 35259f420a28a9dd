package io.everbook.gateway.fix;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.venue.Memo;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import org.agrona.CloseHelper;
import quickfix.FieldNotFound;
import quickfix.Message;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One customer's socket, from its Logon to its end.
 */
final class Connection extends SimpleChannelInboundHandler<String> {
    private static final long PATIENCE_S = 10;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(PATIENCE_S);
    private static final long FAREWELL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int EARLY_MAX = 256;

    private final Deque<String> early = new ArrayDeque<>();
    private final FixDoor door;
    private final Channel channel;
    private final Frames frames;
    private Wire wire;
    private Service service;
    private SessionLayer layer;
    private ParticipantKey key;
    private long sinceNs = System.nanoTime();
    private boolean isEnding;
    private boolean isAwake;

    Connection(final FixDoor door, final Channel channel, final Frames frames) {
        this.door = door;
        this.channel = channel;
        this.frames = frames;
        wire = new Wire(channel, door.compId(), "UNKNOWN", this::wake);
    }

    Channel channel() {
        return channel;
    }

    Wire wire() {
        return wire;
    }

    Service service() {
        return layer == null || isEnding ? null : service;
    }

    ParticipantKey key() {
        return key;
    }

    String address() {
        return Lobby.address(channel);
    }

    boolean isOpen() {
        return !isEnding && channel.isActive();
    }

    /** Whether a request is a retransmission that is too old to be executed. */
    boolean isStale(final Message request) throws FieldNotFound {
        final Message.Header header = request.getHeader();
        return header.isSetField(Tags.ORIG_SENDING_TIME) && header.getUtcTimeStamp(Tags.ORIG_SENDING_TIME)
            .plusSeconds(60).isBefore(header.getUtcTimeStamp(Tags.SENDING_TIME));
    }

    void reads(final boolean isSo) {
        channel.config().setAutoRead(isSo);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final String text) {
        if (isEnding) {
            return;
        }
        if (layer != null) {
            take(text);
        } else if (early.size() == EARLY_MAX) {
            refuse("too many messages before the answer to the Logon");
        } else if (early.add(text) && early.size() == 1) {
            door.logons().take(this, text);
        }
    }

    /** From now on it answers under these names. */
    void address(final String own, final String other) {
        wire = new Wire(channel, own, other, this::wake);
    }

    /** The key is null where none is needed. */
    void serve(
        final Service chosen, final ParticipantKey by, final Message logon, final String own, final String other) {
        service = chosen;
        key = by;
        chosen.open(logon, owed -> {
            layer = new SessionLayer(this, chosen, own, other, owed);
            while (!isEnding && !early.isEmpty()) {
                take(early.removeFirst());
            }
            door.onLoggedOn(this);
        });
    }

    private void take(final String text) {
        try {
            layer.onMessage(text);
        } catch (final Exception ex) {
            logOut("the message is garbled: " + Logons.cause(ex));
        }
    }

    /** Has the service say something that the session layer doesn't know of. */
    void say(final char type, final Map<Integer, String> fields) {
        final Message message = new Message();
        fields.forEach(message::setString);
        service.say(type, message, layer.owed());
    }

    /** Ends with a Logout that has its place among the session's numbers, if there is a session by now. */
    void logOut(final String reason) {
        if (layer == null || !layer.isLoggedOn()) {
            refuse(reason);
        } else if (!isEnding) {
            say('5', Map.of(Tags.TEXT, reason));
            end();
        }
    }

    /** Ends at once with a Logout of the number 0, which changes nobody's count. */
    void refuse(final String reason) {
        if (!isEnding) {
            wire.send('5', 0, new Body().add(Tags.TEXT, Memo.printable(reason)).toString());
            end();
        }
        wire.flush();
        channel.close();
    }

    /** Closes once all is said. */
    void end() {
        isEnding = true;
        sinceNs = System.nanoTime();
        wake();
    }

    void wake() {
        if (!isAwake) {
            isAwake = true;
            door.wake(this);
        }
    }

    void flush() {
        final boolean hasMore = layer != null && channel.isActive() && service.pump();
        isAwake = false;
        wire.flush();
        if (hasMore) {
            wake();
        } else if (isEnding && (layer == null || !service.isSpeaking())) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    void tick(final long nowNs) {
        if (isEnding) {
            if (nowNs - sinceNs > FAREWELL_NS) {
                channel.close();
            }
        } else if (layer == null) {
            if (nowNs - sinceNs > PATIENCE_NS) {
                refuse("not logged on within " + PATIENCE_S + " s");
            }
        } else if (frames.waitedNs(nowNs) > PATIENCE_NS && channel.config().isAutoRead()) {
            logOut("a message wasn't whole within " + PATIENCE_S + " s");
        } else {
            tickSession(nowNs);
        }
    }

    private void tickSession(final long nowNs) {
        try {
            service.tick(nowNs);
            layer.tick();
        } catch (final IOException ex) {
            refuse(ex.toString());
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        wake();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (cause instanceof CorruptedFrameException) {
            logOut(cause.getMessage());
            return;
        }
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            door.complain("a FIX connection was closed because of " + cause);
        }
        channel.close();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        isEnding = true;
        if (service != null) {
            service.onClosed();
        }
        CloseHelper.quietClose(layer);
        door.onClosed(this);
    }
}
