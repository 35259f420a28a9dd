package io.everbook.cli.journal;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangeSetting;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Explain;
import io.everbook.api.KeyRight;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.MassCancel;
import io.everbook.api.MoveLeader;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.RaiseLimits;
import io.everbook.api.Remark;
import io.everbook.api.Reopen;
import io.everbook.api.RequireApproval;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetBustWindow;
import io.everbook.api.SetCancelCountdown;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.SetQuota;
import io.everbook.api.SteerReopening;
import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordLayout;
import io.everbook.protocol.CancelFailedEncoder;
import io.everbook.protocol.ChangePolicyEncoder;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.CommandAcceptedEncoder;
import io.everbook.protocol.CommandAttributedEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.ConnectionClosedEncoder;
import io.everbook.protocol.ConnectionOpenedEncoder;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.GatewayRemarkEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentTermsChangedEncoder;
import io.everbook.protocol.LeaderMoveEncoder;
import io.everbook.protocol.LogicVersionChangedEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.LostCommandEncoder;
import io.everbook.protocol.MatchingPausedEncoder;
import io.everbook.protocol.MatchingResumedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MoveLeaderEncoder;
import io.everbook.protocol.OrderRepeatedEncoder;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.PolicyChangedEncoder;
import io.everbook.protocol.PolicyFailedEncoder;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RecordHeaderEncoder;
import io.everbook.protocol.SessionRestatedEncoder;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.SettlementFailedEncoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.SiteReportEncoder;
import io.everbook.protocol.TermStartedEncoder;
import io.everbook.protocol.TestRequestEncoder;
import io.everbook.protocol.TimeAdvancedEncoder;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * An exchange's directory whose journal holds a day of two traders, and with a second day every command that there is.
 */
final class EveryMessage implements AutoCloseable {
    static final int BUYER = 11;
    static final int SELLER = 12;
    static final int INSTRUMENT = 7;
    static final int TRADERS = 2;
    static final long START_NS = 1_772_357_400_000_000_000L;
    static final long STEP_NS = 1_000_000;

    private static final int OPERATOR_CONNECTION = 1;
    private static final int TRADERS_CONNECTION = 2;
    private static final int SECOND_CONNECTION = 3;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(2048));
    private final MessageHeaderEncoder message = new MessageHeaderEncoder();
    private final EngineConfig config =
        EngineConfig.builder().logicVersion(1).maxOrders(1 << 10).maxSessions(64).conclude();
    private final MatchingEngine engine = MatchingEngine.create(config);
    private final Path directory;
    private final JournalWriter writer;
    private final CommandPipeline pipeline;
    private long operatorConnection = OPERATOR_CONNECTION;
    private long operatorNumber;
    private long passedNs;
    private final long[] numbers = new long[SELLER + 1];

    EveryMessage(final Path directory) {
        this.directory = directory;
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("engine.config"), config.canonical());
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        }
        writer = JournalWriter.open(
            JournalConfig.builder().directory(directory.resolve("journal")).blockSize(1 << 20).conclude());
        pipeline = new CommandPipeline(engine, 0, writer, StopPoints.NONE);
    }

    /** The whole day; the journal's directory. */
    static Path write(final Path directory) {
        try (EveryMessage day = new EveryMessage(directory)) {
            day.play();
        }
        return directory.resolve("journal");
    }

    /**
     * The same, with a second day, which has what version 2 of the schema brought, and one more record, of what no
     * engine of today puts into one: it can't be computed anew.
     */
    static Path writeAll(final Path directory) {
        try (EveryMessage day = new EveryMessage(directory)) {
            day.play();
            day.open(SECOND_CONNECTION, Genesis.OPERATOR_PARTICIPANT);
            day.logon(SECOND_CONNECTION, Genesis.OPERATOR_SESSION);
            day.operatorConnection = SECOND_CONNECTION;
            new SecondDay(day).play();
            day.appendForeignEvent();
            day.appendPolicies();
            day.appendKeys();
            day.appendVenueRules();
            day.appendOutage();
            new MoneyMessages(day, day.buffer).append();
            DirectoryMessages.append(day, day.buffer);
            MemberMessages.append(day);
            ExtensionMessages.append(day, day.buffer);
            day.appendAccepted(
                new ProtectMarketMaker().instrument(INSTRUMENT).targetSession(SELLER).quantityLimit(50).windowNs(100));
            day.appendAccepted(new SetCancelCountdown().instrument(INSTRUMENT).timeoutNs(100));
            day.appendAccepted(new ChangeSetting().instrument(INSTRUMENT).key(SettingKey.MAX_PEGGED_ORDERS).value(5));
        }
        return directory.resolve("journal");
    }

    private void play() {
        define();
        trade();
        refuse();
        closeConnection();
    }

    MatchingEngine engine() {
        return engine;
    }

    void define() {
        log(new TermStartedEncoder().wrapAndApplyHeader(buffer, 0, message).epoch(3).leader(1).header(),
            TermStartedEncoder.BLOCK_LENGTH);
        open(OPERATOR_CONNECTION, Genesis.OPERATOR_PARTICIPANT);
        logon(OPERATOR_CONNECTION, Genesis.OPERATOR_SESSION);
        operator(new DefineParticipant().participant(TRADERS));
        operator(new DefineSession().newSession(BUYER).participant(TRADERS).window(8).trader(true));
        operator(new DefineSession().newSession(SELLER).participant(TRADERS).window(8).trader(true));
        operator(new DefineInstrument().instrument(INSTRUMENT).tickSize(5).lotSize(10)
            .priceRange(5, 10_000).quantityRange(10, 1_000));
        operator(new DefineInstrument().instrument(INSTRUMENT));
        operator(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.CANCEL_ONLY));
        operator(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.CONTINUOUS));
        operator(new ChangeLogicVersion().logicVersion(2));
        open(TRADERS_CONNECTION, TRADERS);
        logon(TRADERS_CONNECTION, BUYER);
        logon(TRADERS_CONNECTION, SELLER);
    }

    void trade() {
        trader(BUYER, order(1, Side.BUY, 100, 50));
        trader(BUYER, order(2, Side.BUY, 95, 20).postOnly(true));
        trader(SELLER, order(3, Side.SELL, 100, 80).timeInForce(TimeInForce.IOC));
        trader(SELLER, order(4, Side.SELL, 110, 30));
        trader(SELLER, order(5, Side.SELL, 115, 30));
        trader(SELLER, new NewOrder().instrument(INSTRUMENT).clientOrderId(0, 6).side(Side.SELL).quantity(10)
            .market().timeInForce(TimeInForce.IOC));
        trader(SELLER, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 4).keepPriceAndQuantity()
            .price(105));
        trader(SELLER, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, 4));
        trader(SELLER, order(7, Side.SELL, 120, 40));
        trader(SELLER, new MassCancel().instrument(INSTRUMENT));
    }

    void refuse() {
        numbers[BUYER]--;
        trader(BUYER, order(2, Side.BUY, 95, 20).postOnly(true));
        numbers[BUYER] += 3;
        trader(BUYER, order(8, Side.BUY, 95, 20));
        numbers[BUYER] -= 4;
        header(new TestRequestEncoder().wrapAndApplyHeader(buffer, 0, message).header(), BUYER);
        process(TRADERS_CONNECTION, TestRequestEncoder.BLOCK_LENGTH);
        log(new SiteReportEncoder().wrapAndApplyHeader(buffer, 0, message).reportedSequence(3).chain(-5)
            .hashedSequence(0).fullHash(0).member(1).members(3).maxLogicVersion(1).header(),
            SiteReportEncoder.BLOCK_LENGTH);
        log(new LeaderMoveEncoder().wrapAndApplyHeader(buffer, 0, message).moveId(9).target(2).step(1).header(),
            LeaderMoveEncoder.BLOCK_LENGTH);
        buffer.putBytes(0, new byte[] {1, 2, 3, 4, 5});
        pipeline.process(now(), 0, TRADERS_CONNECTION, buffer, 0, 5);
        clear();
    }

    private void closeConnection() {
        log(new ConnectionClosedEncoder().wrapAndApplyHeader(buffer, 0, message).connection(OPERATOR_CONNECTION)
            .reason(CloseReason.TIMEOUT).header(), ConnectionClosedEncoder.BLOCK_LENGTH);
    }

    private void appendForeignEvent() {
        final int command = MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH;
        final int events = MessageHeaderEncoder.ENCODED_LENGTH + LogicVersionChangedEncoder.BLOCK_LENGTH;
        new RecordHeaderEncoder().wrap(buffer, 0).sequence(engine.sequence() + 1).epoch(3).timeNs(now())
            .commandLength(command).eventsLength(events).eventCount(1);
        new LogonEncoder().wrapAndApplyHeader(buffer, RecordLayout.HEADER_LENGTH, message).header().session(1);
        new LogicVersionChangedEncoder().wrapAndApplyHeader(buffer, RecordLayout.HEADER_LENGTH + command, message)
            .commandNumber(9).logicVersion(2).header().sequence(engine.sequence() + 1).flags().terminal(true);
        writer.append(buffer, 0, RecordLayout.length(command, events));
    }

    /** What an engine with policies of an integrator has, which the command line can't make. */
    private void appendPolicies() {
        clear();
        final int header = MessageHeaderEncoder.ENCODED_LENGTH;
        final int command = header + ChangePolicyEncoder.BLOCK_LENGTH;
        final int changed = header + PolicyChangedEncoder.BLOCK_LENGTH;
        final int events = changed + header + PolicyFailedEncoder.BLOCK_LENGTH;
        new RecordHeaderEncoder().wrap(buffer, 0).sequence(engine.sequence() + 2).epoch(3).timeNs(now())
            .commandLength(command).eventsLength(events).eventCount(2);
        int at = RecordLayout.HEADER_LENGTH;
        new ChangePolicyEncoder().wrapAndApplyHeader(buffer, at, message)
            .name("DOUBLE").policy(PolicyKind.RISK).header().session(1);
        at += command;
        new PolicyChangedEncoder().wrapAndApplyHeader(buffer, at, message)
            .commandNumber(10).name("DOUBLE").policy(PolicyKind.RISK).header().flags().terminal(true);
        new PolicyFailedEncoder().wrapAndApplyHeader(buffer, at + changed, message)
            .name("DOUBLE").instrument(INSTRUMENT).policy(PolicyKind.RISK);
        writer.append(buffer, 0, RecordLayout.length(command, events));
    }

    /** What sites alone know, with a reason that a terminal and a spreadsheet would take for something else. */
    private void appendKeys() {
        Stream.of(new Explain().text("=1+1, \"Zoë\"\n\u001b[2J"),
            new DefineKey().participant(TRADERS).name("desk").proof("ed25519:" + "ab".repeat(32))
                .sessions(BUYER, SELLER).networks("10.0.0.0/8,fd00::/8").rights(KeyRight.TRADER, KeyRight.STATUS),
            new RevokeKey().participant(TRADERS).name("desk"), new LogOutParticipant().participant(TRADERS),
            new SetQuota().participant(TRADERS).connections(2).messages(100).questions(10),
            new RequireApproval().commandTemplate(MoveLeaderEncoder.TEMPLATE_ID), new MoveLeader().target(2))
            .forEach(this::appendAccepted);
    }

    private void appendVenueRules() {
        appendAccepted(new SetClientIdWindow().orders(1_024));
        append(new ChangeInstrumentTerms().instrument(INSTRUMENT).decimals(0, 0, 18, 8).tickFrom(100, 5), start ->
            new InstrumentTermsChangedEncoder().wrapAndApplyHeader(buffer, start, message).instrument(INSTRUMENT)
                .limit());
        final CancelReplace replace = new CancelReplace().origOrderId(9)
            .with(new NewSpecialOrder().pegged(PegPrice.MID, 0).following().reduceOnly());
        append(replace, start -> new CancelFailedEncoder().wrapAndApplyHeader(buffer, start, message).orderId(9)
            .reason(Reason.UNKNOWN_ORDER).limit());
        append(replace, start -> new OrderRepeatedEncoder().wrapAndApplyHeader(buffer, start, message).orderId(10)
            .endReason(EndReason.WOULD_NOT_REDUCE).limit());
        append(replace, start -> new MatchingPausedEncoder().wrapAndApplyHeader(buffer, start, message).orderId(10)
            .limit());
        append(replace, start -> new MatchingResumedEncoder().wrapAndApplyHeader(buffer, start, message).orderId(10)
            .limit());
    }

    private void appendOutage() {
        final Attribution attribution = new Attribution("alice", "fire");
        appendWithoutAnswer(new ControlCommand(1, DecreeKind.NAME_HEIR, 3, 0, 0, attribution, false).command(1, 0, 1));
        appendWithoutAnswer(new Generation(35, 8, 0, 0, false, true, attribution).command(1));
        final UnsafeBuffer lost =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + LostCommandEncoder.BLOCK_LENGTH]);
        appendWithoutAnswer(new LostCommandEncoder().wrapAndApplyHeader(lost, 0, message).buffer());
        appendAccepted(
            new Reopen().step(InstrumentState.OPENING_AUCTION, 9, 2, 500).step(InstrumentState.CONTINUOUS, 0));
        append(new SteerReopening(), start ->
            new SessionRestatedEncoder().wrapAndApplyHeader(buffer, start, message).lastSequence(72).limit());
        appendAccepted(new Remark().memo("35=0\u0001112=a,\"b\"\u0001".getBytes(StandardCharsets.US_ASCII)));
        appendAccepted(new RaiseLimits().maxOrders(1 << 21).maxParticipants(5_001).maxSessions(5_002)
            .maxConnections(9_003).maxInstruments(5_004).maxAccounts(5_005));
        appendAccepted(new CloseAccount().account(99));
        appendAccepted(new DefineAsset().asset(1).decimals(8));
        appendAccepted(new SetOrderLimits().instrument(INSTRUMENT).minimumsOnMarket(true).feeWithinAmount(true));
        append(new SetBustWindow(), start -> new SettlementFailedEncoder().wrapAndApplyHeader(buffer, start, message)
            .tradeId(3).reason(Reason.AMOUNT_OVERFLOW).limit());
        final UnsafeBuffer remark =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + GatewayRemarkEncoder.BLOCK_LENGTH]);
        new GatewayRemarkEncoder().wrapAndApplyHeader(remark, 0, message).lease(5).switchDueNs(now()).timeoutNs(1_250)
            .targetSession(11);
        appendWithoutAnswer(remark);
    }

    void appendWithoutAnswer(final DirectBuffer command) {
        clear();
        RecordLayout.putCommand(buffer, 0, command, 0, command.capacity());
        new RecordHeaderEncoder().wrap(buffer, 0).sequence(writer.lastSequence() + 1).epoch(3).timeNs(now())
            .commandLength(command.capacity());
        writer.append(buffer, 0, RecordLayout.length(command.capacity(), 0));
    }

    void appendAccepted(final Command<?> sent) {
        append(sent, start -> new CommandAttributedEncoder().wrapAndApplyHeader(buffer, start, message)
            .commandNumber(operatorNumber).name("bob").proposer("alice").participant(1).limit());
    }

    /** With an event, which is written from an offset to the one that it gives, and CommandAccepted. */
    void append(final Command<?> sent, final IntUnaryOperator event) {
        clear();
        final int command = sent.encode(buffer, RecordLayout.HEADER_LENGTH, 1, 1, ++operatorNumber, now());
        final int start = RecordLayout.length(command, 0);
        final int next = event.applyAsInt(start);
        final CommandAcceptedEncoder accepted = new CommandAcceptedEncoder().wrapAndApplyHeader(buffer, next, message);
        accepted.commandNumber(operatorNumber).commandTemplate(sent.templateId()).header().flags().terminal(true);
        new RecordHeaderEncoder().wrap(buffer, 0).sequence(writer.lastSequence() + 1).epoch(3).timeNs(now())
            .commandLength(command).eventsLength(accepted.limit() - start).eventCount(2);
        writer.append(buffer, 0, RecordLayout.length(command, accepted.limit() - start));
    }

    long chain() {
        return pipeline.chain();
    }

    Path snapshot() {
        return snapshot(chain());
    }

    Path snapshot(final long chain) {
        return SnapshotFile.write(engine, chain, directory.resolve("snapshots"), StopPoints.NONE);
    }

    static NewOrder order(final long id, final Side side, final long price, final long quantity) {
        return new NewOrder().instrument(INSTRUMENT).clientOrderId(0, id).side(side).limit(price).quantity(quantity)
            .timeInForce(TimeInForce.GTC);
    }

    void trader(final int session, final Command<?> command) {
        submit(TRADERS_CONNECTION, session, ++numbers[session], command);
    }

    void operator(final Command<?> command) {
        submit(operatorConnection, Genesis.OPERATOR_SESSION, ++operatorNumber, command);
    }

    private void submit(final long connection, final int session, final long number, final Command<?> command) {
        final int length = command.encode(buffer, 0, config.partition(), session, number, now());
        pipeline.process(now(), 0, connection, buffer, 0, length);
        clear();
    }

    /** Lets time pass, and has the engine do what is due. */
    void advance(final long ns) {
        passedNs += ns;
        log(new TimeAdvancedEncoder().wrapAndApplyHeader(buffer, 0, message).header(),
            TimeAdvancedEncoder.BLOCK_LENGTH);
    }

    private void open(final long connection, final int participant) {
        log(new ConnectionOpenedEncoder().wrapAndApplyHeader(buffer, 0, message).connection(connection)
            .participant(participant).header(), ConnectionOpenedEncoder.BLOCK_LENGTH);
    }

    private void logon(final long connection, final int session) {
        header(new LogonEncoder().wrapAndApplyHeader(buffer, 0, message).header(), session);
        process(connection, LogonEncoder.BLOCK_LENGTH);
    }

    private void log(final CommandHeaderEncoder header, final int blockLength) {
        header(header, 0);
        process(0, blockLength);
    }

    private void header(final CommandHeaderEncoder header, final int session) {
        header.sendTimeNs(0).commandNumber(0).session(session).partition(config.partition()).reserved(0)
            .instrument(0).reserved2(0).validUntilNs(0);
    }

    private void process(final long connection, final int blockLength) {
        pipeline.process(now(), 0, connection, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
        clear();
    }

    private void clear() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
    }

    private long now() {
        return START_NS + passedNs + engine.sequence() * STEP_NS;
    }

    @Override
    public void close() {
        pipeline.close();
        writer.close();
    }
}
