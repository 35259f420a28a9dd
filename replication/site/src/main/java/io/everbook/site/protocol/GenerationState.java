package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.client.history.LineageCodec;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.OutageView;
import io.everbook.protocol.ChangeLogicVersionDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.DefineChannelDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import org.agrona.DirectBuffer;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * What the state machine shares with the threads that apply records and answer requests. The state machine sets the
 * history and the state; the thread that applies records reports what the log has decided. Thread safe.
 */
public final class GenerationState {
    private final Queue<ControlCommand> decrees = new ConcurrentLinkedQueue<>();
    private final Queue<AdminRequest.Taken> requests = new ConcurrentLinkedQueue<>();
    private final SafeMarkState safeMark = new SafeMarkState();
    private volatile History history = History.FIRST;
    private volatile DirectBuffer announcement = LineageCodec.announcement(Lineage.FIRST);
    private volatile SiteProtocol.State state = SiteProtocol.State.STARTING;
    private volatile RightHolder rightHolder = new RightHolder(false, Beacon.NONE, 0);
    private volatile Generation handOver;
    private volatile boolean isLeavingLog;
    private volatile long firstChecksum;
    private volatile int logicVersion = 1;
    private volatile boolean isAbandoned;
    private volatile long clockAheadNs;

    /** The site with the promotion right, since which sequence, and whether the logic version has such a right. */
    record RightHolder(boolean isInForce, int site, long namedAt) {
    }

    /** The site's generation with its ancestry. */
    public History history() {
        return history;
    }

    /** The site's generation. */
    public Generation generation() {
        return history.generation();
    }

    public SiteProtocol.State state() {
        return state;
    }

    /** The standby with the promotion right as of the last record, or {@link Beacon#NONE}. */
    public int designatedStandby() {
        final int site = rightHolder.site;
        return (generation().members() & SiteIds.bit(site)) == 0 ? site : Beacon.NONE;
    }

    /** The message that tells a client the site's lineage. */
    public DirectBuffer announcement() {
        return announcement;
    }

    /** The operators' requests that the state machine has not taken yet. */
    public Queue<AdminRequest.Taken> requests() {
        return requests;
    }

    /** Whether no further record may be applied: the last one handed over, or the site is leaving the log. */
    public boolean isEnding() {
        return isLeavingLog || handOver != null;
    }

    /** Whether this process has just learnt that an operator has dropped its whole generation for another. */
    public boolean isAbandoned() {
        return isAbandoned;
    }

    /** How far this site's clock is ahead of the median of the sites' clocks. */
    public long clockAheadNs() {
        return clockAheadNs;
    }

    /** Whether clients may connect. */
    public boolean isOpen() {
        return !isEnding() && decrees.stream().noneMatch(ControlCommand::comesFirst);
    }

    /** Whether the site may replay events to a client of that generation. */
    public boolean serves(final int generation) {
        final Lineage lineage = history.lineage();
        return !state.isFinal() && !isEnding()
            && (lineage.kept(generation) != null || lineage.hasForgotten(generation));
    }

    /** Takes the checksum of the journal's first record, which is the exchange's id. */
    public synchronized void onFirstRecord(final long checksum) {
        firstChecksum = checksum;
        history(history);
    }

    /** Called after each record. Allocates only for the few records that concern the protocol. */
    public void onRecord(
        final MatchingEngine engine, final long checksum, final DirectBuffer command, final int offset) {
        safeMark.onRecord();
        final int taken = engine.templateTaken();
        if (taken == SiteDecreeDecoder.TEMPLATE_ID) {
            final long id =
                new CommandHeaderDecoder().wrap(command, offset + MessageHeaderDecoder.ENCODED_LENGTH).sendTimeNs();
            onEngine(engine, checksum);
            decrees.removeIf(decree -> decree.id() == id);
        } else if (taken == GenerationStartedDecoder.TEMPLATE_ID || taken == ChangeLogicVersionDecoder.TEMPLATE_ID
            || taken == DefineChannelDecoder.TEMPLATE_ID
            || taken == SiteReportDecoder.TEMPLATE_ID && engine.logicVersion() != logicVersion) {
            onEngine(engine, checksum);
        } else if (engine.sequence() == 1) {
            onFirstRecord(checksum);
        }
    }

    /** Called when an engine has been restored, with the checksum of its last record. */
    public void onEngine(final MatchingEngine engine, final long checksum) {
        safeMark.onEngine(engine);
        logicVersion = engine.logicVersion();
        final OutageView view = engine.outage();
        rightHolder = new RightHolder(view.isInForce(), view.heir(), view.heirNamedAt());
        handOver = view.nextGeneration() == 0 || Epoch.generation(engine.epoch()) != history.number() ? null
            : Generation.planned(view.nextGeneration(), view.nextMembers(), engine.sequence(), checksum);
    }

    synchronized void history(final History next) {
        if (next.number() != history.number()) {
            handOver = null;
        }
        history = next;
        announcement = LineageCodec.announcement(
            firstChecksum == 0 ? next.lineage() : next.lineage().withExchangeId(firstChecksum));
    }

    void state(final SiteProtocol.State next) {
        state = next;
    }

    void clockAheadNs(final long aheadNs) {
        clockAheadNs = aheadNs;
    }

    void abandon() {
        isAbandoned = true;
    }

    void leavingLog(final boolean isLeaving) {
        isLeavingLog = isLeaving;
    }

    long firstChecksum() {
        return firstChecksum;
    }

    SafeMarkState safeMark() {
        return safeMark;
    }

    RightHolder rightHolder() {
        return rightHolder;
    }

    /** The generation that the last record handed over to, or null. */
    Generation handOver() {
        return handOver;
    }

    /** The decrees that this site has not yet seen in the log. */
    Queue<ControlCommand> decrees() {
        return decrees;
    }
}
