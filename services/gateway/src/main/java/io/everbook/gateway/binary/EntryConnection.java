package io.everbook.gateway.binary;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Remark;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.CustomerAuthenticator;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.transport.Source;
import io.everbook.gateway.upstream.CancelOnDisconnect;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.protocol.CustomerLogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * One customer's connection to the order entry port. Its logon ends with a greeting in the log, which takes the session
 * over from any other connection: a command that is not decided before the greeting never will be. It is used only by
 * the gateway's thread.
 */
final class EntryConnection extends SoupConnection implements RequestCallback {
    static final long CLOCK_TOLERANCE_S = 60;

    private static final int LOGON_S = 60;
    /** With cancel-on-disconnect, a client that has missed two heartbeats counts as lost. */
    private static final int GUARDED_SILENCE_S = 3;
    private static final int GRACE_MIN_MS = 1_000;

    private final EntryServer server;
    private final GatewayContext gateway;
    private Soup.Login login;
    private Logon logon;
    private long greeting;
    private boolean isSuperseded;
    private boolean isDraining;
    private boolean isAwake;
    private int logonTicks;
    private CancelOnDisconnect cancelOnDisconnect;
    private CommandSlots commands;
    private EventSender events;

    private record Logon(int session, int generation, int graceMs, long receivedNs) {
    }

    /** The rejections that neither the engine nor {@link RequestMetrics.Failure} has a name for. */
    private enum Rejection {
        MALFORMED, LOGON_REFUSED
    }

    EntryConnection(final EntryServer server, final GatewayContext gateway, final Channel channel) {
        super(channel, GatewayContext.address(channel), server::warn);
        this.server = server;
        this.gateway = gateway;
    }

    @Override
    void onLogin(final Soup.Login request) {
        login = request;
    }

    @Override
    void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final String fault = logon == null ? MessageCheck.logonFault(buffer, offset, length)
            : events == null ? "wait for Login Accepted before sending a command"
            : MessageCheck.commandFault(buffer, offset, length);
        if (fault != null) {
            server.metrics(RequestMetrics.Kind.OTHER).record(0, Rejection.MALFORMED);
            refuse(fault);
        } else if (logon == null) {
            authenticate(new CustomerLogonDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
        } else if (!isDraining) {
            cancelOnDisconnect.beforeRequest();
            commands.submit(buffer, offset, length);
        }
    }

    private void authenticate(final CustomerLogonDecoder message) {
        logon = new Logon(message.session(), message.generation(), message.cancelOnDisconnectMs(), System.nanoTime());
        final long errorMs = TimeUnit.NANOSECONDS.toMillis(message.timeNs()) - System.currentTimeMillis();
        if (Math.abs(errorMs) > TimeUnit.SECONDS.toMillis(CLOCK_TOLERANCE_S)) {
            rejectLogon(Soup.NOT_AUTHORISED,
                "timeNs is more than " + CLOCK_TOLERANCE_S + " s from the gateway's clock");
        } else if (logon.graceMs() != 0 && logon.graceMs() < GRACE_MIN_MS) {
            rejectLogon(Soup.NOT_AUTHORISED, "cancelOnDisconnectMs must be 0 or at least " + GRACE_MIN_MS);
        } else if (gateway.notReady().get() != null) {
            rejectLogon(Soup.SESSION_NOT_AVAILABLE, gateway.notReady().get());
        } else {
            final ParticipantKey key = gateway.customers().trader(logon.session(), message.keyName());
            final byte[] signed = ("binary " + logon.session() + " " + message.timeNs()).getBytes(US_ASCII);
            gateway.customers().verify(key, address, new CustomerAuthenticator.Proof(
                null, signed, CustomerAuthenticator.signature(message.signature()), this::isOpen), refusal -> {
                    if (refusal != null) {
                        rejectLogon(Soup.NOT_AUTHORISED, refusal.text());
                    } else if (isOpen()) {
                        greet(key);
                    }
                });
        }
    }

    private void rejectLogon(final char code, final String reason) {
        if (isOpen()) {
            server.metrics(RequestMetrics.Kind.LOGON)
                .record(System.nanoTime() - logon.receivedNs(), Rejection.LOGON_REFUSED);
            reject(code, reason);
        }
    }

    private void greet(final ParticipantKey key) {
        final int generation = gateway.exchange().generation();
        if (!login.fits(generation)) {
            rejectLogon(Soup.SESSION_NOT_AVAILABLE,
                "the generation is now " + generation + "; log on with an empty session name");
            return;
        }
        // A session has one such connection, and needs it to cancel orders.
        Source.of(channel).waiveAddressLimit();
        server.onAuthenticated(this, key);
        greeting = gateway.correlator()
            .submit(logon.session(), new Remark(), new Memo().add(Memo.GREETING, 1), this::isOpen, this);
    }

    /** Called with the greeting's decision, whose event is the session's last so far. */
    @Override
    public void onDecided(final Decision decision) {
        final long number = decision.result().eventsBefore() + 1;
        final long first = isOpen() ? firstToSend(number) : EventStore.NONE;
        if (first == EventStore.NONE) {
            return;
        }
        server.metrics(RequestMetrics.Kind.LOGON).record(System.nanoTime() - logon.receivedNs(), null);
        channel.write(Unpooled.wrappedBuffer(Soup.accepted(gateway.exchange().generation(), first)));
        events = new EventSender(channel, server.store(), logon.session(), first, number, server.logonAccepted());
        commands = new CommandSlots(this, server, gateway.correlator(), this::holdsSession);
        cancelOnDisconnect = new CancelOnDisconnect(
            gateway.exchange(), gateway.correlator(), logon.session(), this::isOpen, this::holdsSession, this::refuse);
        cancelOnDisconnect.start(TimeUnit.MILLISECONDS.toNanos(logon.graceMs()), System.nanoTime());
        wake();
    }

    /** Returns the number for Login Accepted. If there is none, it rejects the logon. */
    private long firstToSend(final long greetingNumber) {
        long number = login.number() == 0 ? greetingNumber : login.number();
        if (login.number() > 1 && logon.generation() != gateway.exchange().generation()) {
            final long firstVoid = server.store().firstAfter(logon.session(), logon.generation());
            if (firstVoid == EventStore.NONE) {
                rejectLogon(Soup.SESSION_NOT_AVAILABLE, "the end of generation " + logon.generation()
                    + " is not known here; try another gateway, or request number 0 and query your orders");
                return EventStore.NONE;
            }
            number = Math.min(number, firstVoid);
        }
        if (number > greetingNumber) {
            rejectLogon(Soup.SESSION_NOT_AVAILABLE,
                "the requested number is " + number + ", but the session's next event is " + greetingNumber);
            return EventStore.NONE;
        }
        return server.store().firstKept(logon.session(), number);
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        greeting = 0;
        if (events == null) {
            rejectLogon(Soup.SESSION_NOT_AVAILABLE, reason);
        } else {
            refuse(reason);
        }
    }

    /** Commands that arrived before the client left are still sent, until another connection takes over. */
    private boolean holdsSession() {
        return greeting != 0 && !isSuperseded;
    }

    int session() {
        return logon.session();
    }

    boolean isLoggedOn() {
        return events != null;
    }

    /** Returns true, and gives the session up, once the connection is closed and all its commands are decided. */
    boolean retire() {
        isSuperseded |= !isOpen() && undecided() == 0;
        return isSuperseded;
    }

    void supersede() {
        abandon("the session has logged on through another connection");
    }

    /** Ends the connection, and withdraws its commands that have not been sent. */
    void abandon(final String reason) {
        isSuperseded = true;
        refuse(reason);
    }

    void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        if (isOpen() && isLoggedOn()) {
            events.offer(number, buffer, offset, length);
            wake();
        }
    }

    int undecided() {
        return commands == null || !holdsSession() ? 0 : commands.undecided();
    }

    private void wake() {
        if (!isAwake) {
            isAwake = true;
            server.wake(this);
        }
    }

    void flush() {
        isAwake = false;
        if (isOpen() && !events.catchUp()) {
            refuse("events are not read fast enough, and the next one is no longer kept");
        }
        events.flush();
        if (isOpen() && events.isBehind() && channel.isWritable()) {
            wake();
        }
    }

    void tick(final long nowNs) {
        if (events != null && isOpen()) {
            cancelOnDisconnect.tick(nowNs);
            events.tick();
            checkSilence(cancelOnDisconnect.graceNs() > 0 ? GUARDED_SILENCE_S : SILENCE_S);
        } else if (++logonTicks > (logon == null ? SILENCE_S : LOGON_S) * TICKS_PER_SECOND) {
            refuse(logon == null ? "send a Login Request and then a CustomerLogon, without waiting for a response"
                : "the logon was not decided within " + LOGON_S + " s");
        }
    }

    /** Takes no further commands, and ends after the responses to the others. */
    void drain() {
        isDraining = true;
        if (events == null || undecided() == 0 && !events.isBehind()) {
            refuse(ProtocolServer.DRAINING);
        }
    }

    @Override
    void beforeEnd() {
        if (events != null) {
            events.flush();
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        if (events != null) {
            wake();
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        if (events != null) {
            events.flush();
            cancelOnDisconnect.onClosed();
        }
        server.onClosed(this);
    }
}
