package io.everbook.client;

import io.aeron.Aeron;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings of an {@link ExchangeClient}: fluent, concluded once, then unchangeable.
 */
public final class ClientConfig {
    /** {@link #resumeFromEvent(long)}: every event the session ever had. */
    public static final long ALL_EVENTS = 1;
    /** {@link #resumeFromEvent(long)}: only events after those the session has when the client logs on first. */
    public static final long NEW_EVENTS = 0;

    private static final Pattern IP = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-fA-F:.]+\\]");
    private static final int MAX_WINDOW = 4096;
    private static final int MIN_HELD_EVENTS_LENGTH = 4096;

    private final List<SiteAddress> members = new ArrayList<>();
    private boolean concluded;
    private boolean isForJournal;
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
    private boolean batching;
    private InDoubt inDoubt = InDoubt.ASK_BY_REPLAY;
    private long resumeFromEvent = ALL_EVENTS;
    private long epoch = -1;
    boolean hasStandbys;
    private LossListener lossListener;
    private ClientTimeouts timeouts = new ClientTimeouts();
    private int heldEventsLength = 256 * 1024;
    private NanoClock nanoClock = SystemNanoClock.INSTANCE;
    private EpochNanoClock epochClock;

    /**
     * Creates settings with their defaults.
     */
    public ClientConfig() {
    }

    /**
     * Adds a site.
     *
     * @param id              the site's member id.
     * @param ingressEndpoint where it takes commands, as {@code ip:port}.
     * @param inquiryEndpoint where it takes inquiries, as {@code ip:port}.
     * @return this.
     */
    public ClientConfig member(final int id, final String ingressEndpoint, final String inquiryEndpoint) {
        checkOpen();
        members.add(new SiteAddress(id, ingressEndpoint, inquiryEndpoint));
        return this;
    }

    /**
     * Adds every site of a site's {@code cluster.members} setting: entries separated by semicolons, each
     * {@code name=id@address:port} or {@code id,name,ingress,consensus,log,catchup,archive,inquiry}.
     *
     * @param clusterMembers the setting's value.
     * @return this.
     */
    public ClientConfig members(final String clusterMembers) {
        checkOpen();
        members.addAll(SiteAddress.parseAll("cluster.members", clusterMembers));
        return this;
    }

    /**
     * Adds the standbys, so that the client finds the exchange after a promotion or a planned move.
     *
     * @param clusterStandbys a site's {@code cluster.standbys} setting.
     * @return this.
     */
    public ClientConfig standbys(final String clusterStandbys) {
        checkOpen();
        members.addAll(SiteAddress.parseAll("cluster.standbys", clusterStandbys));
        hasStandbys = true;
        return this;
    }

    boolean hasStandbys() {
        return hasStandbys;
    }

    /**
     * Sets who is told what a promotion has lost. Without one, such a loss ends the client as DIVERGED.
     *
     * @param lossListener called on the thread that polls.
     * @return this.
     */
    public ClientConfig lossListener(final LossListener lossListener) {
        checkOpen();
        this.lossListener = lossListener;
        return this;
    }

    LossListener lossListener() {
        return lossListener;
    }

    /**
     * Names the trading session to log on.
     *
     * @param session the session's id, above 0.
     * @return this.
     */
    public ClientConfig session(final int session) {
        checkOpen();
        this.session = session;
        return this;
    }

    int session() {
        return session;
    }

    /**
     * Names the participant the session belongs to.
     *
     * @param participant the participant's id, above 0.
     * @return this.
     */
    public ClientConfig participant(final int participant) {
        checkOpen();
        this.participant = participant;
        return this;
    }

    int participant() {
        return participant;
    }

    /**
     * Sets the participant's secret, or its private key; with the participant it makes the {@link Credentials}.
     *
     * @param secret the secret, or {@code ed25519:KEY}; ASCII, without a line break.
     * @return this.
     */
    public ClientConfig secret(final String secret) {
        checkOpen();
        this.secret = secret;
        return this;
    }

    String secret() {
        return secret;
    }

    /**
     * Sets the partition the commands are for; 1 by default.
     *
     * @param partition from 1 to 32,767.
     * @return this.
     */
    public ClientConfig partition(final int partition) {
        checkOpen();
        this.partition = partition;
        return this;
    }

    int partition() {
        return partition;
    }

    /**
     * Sets what receives the session's events.
     *
     * @param listener called on the thread that polls or submits.
     * @return this.
     */
    public ClientConfig listener(final EventListener listener) {
        checkOpen();
        this.listener = listener;
        return this;
    }

    EventListener listener() {
        return listener;
    }

    /**
     * Sets what is told how the client keeps the session whole; none by default.
     *
     * @param observer called on the thread that polls or submits.
     * @return this.
     */
    public ClientConfig observer(final ClientObserver observer) {
        checkOpen();
        this.observer = observer;
        return this;
    }

    ClientObserver observer() {
        return observer;
    }

    /**
     * Sets who is told the answers to {@link ExchangeClient#askOutcome(long)} and its like; nobody unless set.
     *
     * @param outcomeListener called on the client's thread.
     * @return this.
     */
    public ClientConfig outcomeListener(final OutcomeListener outcomeListener) {
        checkOpen();
        this.outcomeListener = outcomeListener;
        return this;
    }

    OutcomeListener outcomeListener() {
        return outcomeListener;
    }

    /**
     * Gives the Aeron client to use, which may be shared and stays the caller's to close. Without one the client
     * connects its own to the media driver of {@link #aeronDirectory(String)}.
     *
     * @param aeron the Aeron client.
     * @return this.
     */
    public ClientConfig aeron(final Aeron aeron) {
        checkOpen();
        this.aeron = aeron;
        return this;
    }

    Aeron aeron() {
        return aeron;
    }

    /**
     * Names the directory of the running media driver to connect to, where no Aeron client is given.
     *
     * @param aeronDirectory the directory.
     * @return this.
     */
    public ClientConfig aeronDirectory(final String aeronDirectory) {
        checkOpen();
        this.aeronDirectory = aeronDirectory;
        return this;
    }

    String aeronDirectory() {
        return aeronDirectory;
    }

    /**
     * Sets this machine's address as the sites reach it; 127.0.0.1 by default. Events come to a free port of it.
     *
     * @param localAddress an IP address, never a name.
     * @return this.
     */
    public ClientConfig localAddress(final String localAddress) {
        checkOpen();
        this.localAddress = localAddress;
        return this;
    }

    String localAddress() {
        return localAddress;
    }

    /**
     * Sets how many commands may be unanswered; 64 by default. The smaller of this and the session's window holds.
     *
     * @param window a power of two from 1 to 4,096.
     * @return this.
     */
    public ClientConfig window(final int window) {
        checkOpen();
        this.window = window;
        return this;
    }

    int window() {
        return window;
    }

    /**
     * Sets whether commands travel together: off by default, so that {@link ExchangeClient#submit} sends each at once.
     *
     * <p>With it, submitted commands leave in as few messages as hold them: as soon as they fill a packet, and the rest
     * at the end of the next {@link ExchangeClient#poll()}, with what the listener submitted during it. The sites then
     * agree on one message where they would on a dozen, and take several times as many commands a second. So poll as
     * soon as there is nothing more to submit: a command alone is then as quick as without. Back-pressure, and the
     * pause while the leadership moves, are waited out in the window, so that {@link ExchangeClient#BACK_PRESSURED} is
     * never the answer.
     *
     * @param batching whether they do.
     * @return this.
     */
    public ClientConfig batching(final boolean batching) {
        checkOpen();
        this.batching = batching;
        return this;
    }

    boolean batching() {
        return batching;
    }

    /**
     * Sets how commands that the log holds are asked for after a failover; by replay by default.
     *
     * @param inDoubt by replay, or by sending again as well.
     * @return this.
     */
    public ClientConfig inDoubt(final InDoubt inDoubt) {
        checkOpen();
        this.inDoubt = inDoubt;
        return this;
    }

    InDoubt inDoubt() {
        return inDoubt;
    }

    /**
     * Sets the first event wanted by a client that has just started: {@link #ALL_EVENTS}, the default, or
     * {@link #NEW_EVENTS}, or the number after the last one that an earlier process handled. Where the
     * session has not even the event before it, nobody can have handled that: the client ends as
     * {@link ClientState#DIVERGED}.
     *
     * @param resumeFromEvent an event number from 1, or 0 for new events only.
     * @return this.
     */
    public ClientConfig resumeFromEvent(final long resumeFromEvent) {
        checkOpen();
        this.resumeFromEvent = resumeFromEvent;
        return this;
    }

    long resumeFromEvent() {
        return resumeFromEvent;
    }

    /**
     * Sets the newest epoch known from earlier use; none by default. A site of a lower generation is refused, and a
     * higher one says which events before {@link #resumeFromEvent(long)} it has lost.
     *
     * @param epoch generation in the upper 16 bits, leadership term below.
     * @return this.
     */
    public ClientConfig epoch(final long epoch) {
        checkOpen();
        this.epoch = epoch;
        return this;
    }

    long epoch() {
        return epoch;
    }

    /**
     * Sets the timeouts.
     *
     * @param timeouts not to be changed any more once these settings are concluded.
     * @return this.
     */
    public ClientConfig timeouts(final ClientTimeouts timeouts) {
        checkOpen();
        this.timeouts = timeouts;
        return this;
    }

    ClientTimeouts timeouts() {
        return timeouts;
    }

    /**
     * Sets the space for live events that arrive while a hole is being filled; 256 KiB by default.
     *
     * @param heldEventsLength bytes, at least 4,096.
     * @return this.
     */
    public ClientConfig heldEventsLength(final int heldEventsLength) {
        checkOpen();
        this.heldEventsLength = heldEventsLength;
        return this;
    }

    int heldEventsLength() {
        return heldEventsLength;
    }

    /**
     * Sets the clock that timeouts run by; the system's monotonic clock by default.
     *
     * @param nanoClock nanoseconds from any origin.
     * @return this.
     */
    public ClientConfig nanoClock(final NanoClock nanoClock) {
        checkOpen();
        this.nanoClock = nanoClock;
        return this;
    }

    NanoClock nanoClock() {
        return nanoClock;
    }

    /**
     * Sets the clock that stamps send times.
     *
     * @param epochClock nanoseconds since the epoch.
     * @return this.
     */
    public ClientConfig epochClock(final EpochNanoClock epochClock) {
        checkOpen();
        this.epochClock = epochClock;
        return this;
    }

    EpochNanoClock epochClock() {
        return epochClock;
    }

    /**
     * Checks the settings and closes them to change.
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

    /** Of a connection that has neither a session nor events of its own. */
    ClientConfig concludeForJournal() {
        isForJournal = true;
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
        check(null != aeron || null != aeronDirectory, "either aeron (an Aeron client) or aeronDirectory (the"
            + " directory of a media driver) is required");
        check(IP.matcher(localAddress).matches(), "localAddress must be an IP address, but is " + localAddress);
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

    private void checkOpen() {
        check(!concluded, "the settings are concluded and cannot be changed");
    }

    static void check(final boolean holds, final String message) {
        if (!holds) {
            throw new EverbookException("client settings: " + message);
        }
    }
}
