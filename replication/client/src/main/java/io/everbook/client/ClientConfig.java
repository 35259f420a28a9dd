package io.everbook.client;

import io.aeron.Aeron;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.internal.IpSyntax;
import io.everbook.client.connection.Mtu;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The configuration of an {@link AsyncClient} or {@link ExchangeClient}. The members, session, participant and secret
 * are required. An {@code ExchangeClient} also requires a listener, and an Aeron client or a media driver's directory.
 *
 * <p>After {@link #conclude()}, every setter throws an {@link EverbookException}. This class is not thread safe.
 */
public final class ClientConfig {
    /** The value for {@link #resumeFromEvent(long)} that delivers all of the session's events, from the first. */
    public static final long ALL_EVENTS = 1;
    /** The value for {@link #resumeFromEvent(long)} that delivers only events after this client's first logon. */
    public static final long NEW_EVENTS = 0;

    private static final int MAX_WINDOW = 4096;
    private static final int MIN_HELD_EVENTS_LENGTH = 4096;

    private final List<SiteAddress> members = new ArrayList<>();
    private boolean concluded;
    private boolean isForJournal;
    private boolean isForFutures;
    private int session;
    private int participant;
    private String secret;
    private int partition = 1;
    private EventListener listener;
    private ClientObserver observer = ClientObserver.NONE;
    private OutcomeListener outcomeListener = OutcomeListener.NONE;
    private Aeron aeron;
    private String aeronDirectory;
    private String localAddress = "127.0.0.1";
    private int window = 64;
    int mtu = Mtu.DEFAULT;
    boolean batching;
    boolean isBatchingAutomatic = true;
    private InDoubt inDoubt = InDoubt.ASK_BY_REPLAY;
    private long resumeFromEvent = ALL_EVENTS;
    private long epoch = -1;
    boolean hasStandbys;
    private LossListener lossListener;
    private ClientTimeouts timeouts = new ClientTimeouts();
    private int heldEventsLength = 256 * 1024;
    private NanoClock nanoClock = SystemNanoClock.INSTANCE;
    private EpochNanoClock epochClock;

    /** Creates a configuration with default values. */
    public ClientConfig() {
    }

    /**
     * Adds a site.
     *
     * @param id the site's member id.
     * @param ingressEndpoint the endpoint on which the site receives commands, as {@code ip:port}.
     * @param inquiryEndpoint the site's inquiry port, as {@code ip:port}.
     * @return this.
     */
    public ClientConfig member(final int id, final String ingressEndpoint, final String inquiryEndpoint) {
        open(members).add(new SiteAddress(id, ingressEndpoint, inquiryEndpoint));
        return this;
    }

    /**
     * Adds all sites listed in a {@code cluster.members} setting. Entries are separated by semicolons, and each has the
     * form {@code name=id@address:port} or {@code id,name,ingress,consensus,log,catchup,archive,inquiry}.
     *
     * @param clusterMembers the setting's value.
     * @return this.
     */
    public ClientConfig members(final String clusterMembers) {
        open(members).addAll(SiteAddress.parseAll("cluster.members", clusterMembers));
        return this;
    }

    /**
     * Adds the standbys, so that the client can find the exchange after a promotion or a planned migration.
     *
     * @param clusterStandbys a site's {@code cluster.standbys} setting.
     * @return this.
     */
    public ClientConfig standbys(final String clusterStandbys) {
        open(members).addAll(SiteAddress.parseAll("cluster.standbys", clusterStandbys));
        hasStandbys = true;
        return this;
    }

    boolean hasStandbys() {
        return hasStandbys;
    }

    /**
     * Sets the listener that is notified when a promotion has lost acknowledged commands or delivered events. Without a
     * listener, such a loss stops the client in the state {@link ClientState#DIVERGED}.
     *
     * @param lossListener called on the thread that polls.
     * @return this.
     */
    public ClientConfig lossListener(final LossListener lossListener) {
        this.lossListener = open(lossListener);
        return this;
    }

    LossListener lossListener() {
        return lossListener;
    }

    /**
     * Sets the trading session to log on to.
     *
     * @param session the session's id, above 0.
     * @return this.
     */
    public ClientConfig session(final int session) {
        this.session = open(session);
        return this;
    }

    int session() {
        return session;
    }

    /**
     * Sets the participant that owns the session.
     *
     * @param participant the participant's id, above 0.
     * @return this.
     */
    public ClientConfig participant(final int participant) {
        this.participant = open(participant);
        return this;
    }

    int participant() {
        return participant;
    }

    /**
     * Sets the participant's shared secret or private key. See {@link Credentials}.
     *
     * @param secret the secret, or {@code ed25519:KEY}; ASCII, without a line break.
     * @return this.
     */
    public ClientConfig secret(final String secret) {
        this.secret = open(secret);
        return this;
    }

    String secret() {
        return secret;
    }

    /**
     * Sets the partition to which commands are addressed. The default is 1.
     *
     * @param partition from 1 to 32,767.
     * @return this.
     */
    public ClientConfig partition(final int partition) {
        this.partition = open(partition);
        return this;
    }

    int partition() {
        return partition;
    }

    /**
     * Sets the listener for the session's events.
     *
     * @param listener called on the thread that polls or submits.
     * @return this.
     */
    public ClientConfig listener(final EventListener listener) {
        this.listener = open(listener);
        return this;
    }

    EventListener listener() {
        return listener;
    }

    /**
     * Sets an observer for connection changes, resends and replays. By default there is none.
     *
     * @param observer called on the thread that polls or submits.
     * @return this.
     */
    public ClientConfig observer(final ClientObserver observer) {
        this.observer = open(observer);
        return this;
    }

    ClientObserver observer() {
        return observer;
    }

    /**
     * Sets the listener for responses to queries such as {@link ExchangeClient#askOutcome(long)}. The default is none.
     *
     * @param outcomeListener called on the client's thread.
     * @return this.
     */
    public ClientConfig outcomeListener(final OutcomeListener outcomeListener) {
        this.outcomeListener = open(outcomeListener);
        return this;
    }

    OutcomeListener outcomeListener() {
        return outcomeListener;
    }

    /**
     * Sets the Aeron client to use. It may be shared, and the caller remains responsible for closing it. If none is
     * set, the client connects to the media driver in {@link #aeronDirectory(String)}.
     *
     * @param aeron the Aeron client.
     * @return this.
     */
    public ClientConfig aeron(final Aeron aeron) {
        this.aeron = open(aeron);
        return this;
    }

    Aeron aeron() {
        return aeron;
    }

    /**
     * Sets the directory of a running media driver. It is used only if no Aeron client is set.
     *
     * @param aeronDirectory the directory.
     * @return this.
     */
    public ClientConfig aeronDirectory(final String aeronDirectory) {
        this.aeronDirectory = open(aeronDirectory);
        return this;
    }

    String aeronDirectory() {
        return aeronDirectory;
    }

    /**
     * Sets this host's address, to which the sites send events on an ephemeral port. The default is 127.0.0.1.
     *
     * @param localAddress an IP address or a host name. Behind NAT, it is the private address.
     * @return this.
     */
    public ClientConfig localAddress(final String localAddress) {
        this.localAddress = IpSyntax.bracketed(open(localAddress));
        return this;
    }

    String localAddress() {
        return localAddress;
    }

    /**
     * Sets the longest UDP payload that the client sends. Below the default of 1,376 it also asks for small responses.
     *
     * @param mtu from 1,200 to 8,192 bytes; it is rounded down to a multiple of 32.
     * @return this.
     */
    public ClientConfig mtu(final int mtu) {
        this.mtu = open(Mtu.checked("client settings: mtu", mtu));
        return this;
    }

    /**
     * Limits the commands in flight. The default is 64. The session's window at the exchange applies if it is smaller.
     *
     * @param window a power of two from 1 to 4,096.
     * @return this.
     */
    public ClientConfig window(final int window) {
        this.window = open(window);
        return this;
    }

    int window() {
        return window;
    }

    /**
     * Sets whether commands are sent in batches, which increases throughput. Unless this is set, the client
     * batches only under load: while it receives more than 6,400 responses per second, is polled at least every 200
     * microseconds, and has another command in flight.
     *
     * <p>A batch is sent when it fills a packet, or else at the end of the next {@link ExchangeClient#poll()},
     * including any commands that the listener has submitted. Poll as soon as there is nothing more to submit, so that
     * a single command is not delayed. During back pressure or a switchover, commands wait in the window, so
     * {@link ExchangeClient#submit} never returns {@link ExchangeClient#BACK_PRESSURED}.
     *
     * @param batching true to batch always, or false to send each command immediately.
     * @return this.
     */
    public ClientConfig batching(final boolean batching) {
        this.batching = open(batching);
        isBatchingAutomatic = false;
        return this;
    }

    /**
     * Sets how the client recovers the responses that it missed during a failover.
     *
     * @param inDoubt the recovery method; the default is {@link InDoubt#ASK_BY_REPLAY}.
     * @return this.
     */
    public ClientConfig inDoubt(final InDoubt inDoubt) {
        this.inDoubt = open(inDoubt);
        return this;
    }

    InDoubt inDoubt() {
        return inDoubt;
    }

    /**
     * Sets the first event that the client delivers. Use {@link #ALL_EVENTS} (the default), {@link #NEW_EVENTS}, or the
     * number after the last event that a previous process handled. If the session does not have the preceding event,
     * the client stops in the state {@link ClientState#DIVERGED}.
     *
     * @param resumeFromEvent an event number from 1, or 0 for new events only.
     * @return this.
     */
    public ClientConfig resumeFromEvent(final long resumeFromEvent) {
        this.resumeFromEvent = open(resumeFromEvent);
        return this;
    }

    long resumeFromEvent() {
        return resumeFromEvent;
    }

    /**
     * Sets the newest epoch that a previous process has seen. The client refuses a site of an older generation, and
     * learns from a newer one which of the events before {@link #resumeFromEvent(long)} were lost.
     *
     * @param epoch a value of {@link ExchangeClient#epoch()}; by default there is none.
     * @return this.
     */
    public ClientConfig epoch(final long epoch) {
        this.epoch = open(epoch);
        return this;
    }

    long epoch() {
        return epoch;
    }

    /**
     * Sets the timeouts.
     *
     * @param timeouts the timeouts, which must not be changed after this configuration is concluded.
     * @return this.
     */
    public ClientConfig timeouts(final ClientTimeouts timeouts) {
        this.timeouts = open(timeouts);
        return this;
    }

    ClientTimeouts timeouts() {
        return timeouts;
    }

    /**
     * Sets the size of the buffer for live events that arrive while a sequence gap is being filled.
     *
     * @param heldEventsLength the size in bytes, at least 4,096; the default is 256 KiB.
     * @return this.
     */
    public ClientConfig heldEventsLength(final int heldEventsLength) {
        this.heldEventsLength = open(heldEventsLength);
        return this;
    }

    int heldEventsLength() {
        return heldEventsLength;
    }

    /**
     * Sets the clock for timeouts. The default is the system's monotonic clock.
     *
     * @param nanoClock a clock in nanoseconds with any origin.
     * @return this.
     */
    public ClientConfig nanoClock(final NanoClock nanoClock) {
        this.nanoClock = open(nanoClock);
        return this;
    }

    NanoClock nanoClock() {
        return nanoClock;
    }

    /**
     * Sets the clock for the send times of commands.
     *
     * @param epochClock a clock in nanoseconds since the Unix epoch.
     * @return this.
     */
    public ClientConfig epochClock(final EpochNanoClock epochClock) {
        this.epochClock = open(epochClock);
        return this;
    }

    EpochNanoClock epochClock() {
        return epochClock;
    }

    /**
     * Validates the configuration and makes it unmodifiable.
     *
     * @return this.
     * @throws EverbookException if a setting is missing or out of its range; the message names it.
     */
    public ClientConfig conclude() {
        checkOpen();
        checkIdentity();
        checkNumbers();
        epochClock = null == epochClock ? new OffsetEpochNanoClock() : epochClock;
        concluded = true;
        return this;
    }

    /** Concludes the configuration for a {@link JournalClient}, which needs no session and no event listener. */
    ClientConfig concludeForJournal() {
        isForJournal = true;
        return conclude();
    }

    /** Concludes the configuration for an {@link AsyncClient}. Without a listener, earlier events are of no use. */
    ClientConfig concludeForFutures() {
        isForFutures = true;
        if (null == listener) {
            listener = new EventListener() { };
            resumeFromEvent = ALL_EVENTS == resumeFromEvent ? NEW_EVENTS : resumeFromEvent;
        }
        return conclude();
    }

    List<SiteAddress> members() {
        return members;
    }

    Credentials credentials() {
        return Credentials.of((participant + ":" + secret).getBytes(StandardCharsets.US_ASCII));
    }

    boolean isConcluded() {
        return concluded;
    }

    private void checkIdentity() {
        check(!members.isEmpty(), "no member is configured; call member() or members()");
        check(isForJournal || session > 0, "session must be above 0, but is " + session);
        check(participant > 0, "participant must be above 0, but is " + participant);
        check(null != secret && StandardCharsets.US_ASCII.newEncoder().canEncode(secret), "secret is required and must"
            + " be ASCII");
        check(isForJournal || null != listener, "listener is required");
        check(isForFutures || null != aeron || null != aeronDirectory, "either aeron or aeronDirectory is required");
        check(IpSyntax.ADDRESS.matcher(localAddress).matches() || IpSyntax.isName(localAddress),
            "localAddress must be an IP address or a host name, but is " + localAddress);
    }

    private void checkNumbers() {
        check(partition > 0 && partition <= Short.MAX_VALUE, "partition must be in 1..32767, but is " + partition);
        check(window > 0 && window <= MAX_WINDOW && Integer.bitCount(window) == 1,
            "window must be a power of two in 1.." + MAX_WINDOW + ", but is " + window);
        check(resumeFromEvent >= 0, "resumeFromEvent must not be negative, but is " + resumeFromEvent);
        check(heldEventsLength >= MIN_HELD_EVENTS_LENGTH,
            "heldEventsLength must be at least " + MIN_HELD_EVENTS_LENGTH + ", but is " + heldEventsLength);
        timeouts.check();
    }

    private <T> T open(final T value) {
        checkOpen();
        return value;
    }

    private void checkOpen() {
        check(!concluded, "the settings are concluded and cannot be changed");
    }

    static void check(final boolean holds, final String message) {
        if (!holds) {
            throw new EverbookException("client settings: " + message);
        }
    }
}
