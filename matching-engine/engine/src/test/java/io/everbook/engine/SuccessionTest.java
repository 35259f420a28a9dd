package io.everbook.engine;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.NewSpecialOrder;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SessionRestatedDecoder;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Heirs, hand-overs, and what sessions are told of the generation before.
 */
class SuccessionTest {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(4).maxOrders(64).conclude().amongSites();
    private static final long SITES = 500;

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();

    @BeforeEach
    void connectASite() {
        rig.open(SITES, Genesis.SITES);
    }

    @Test
    void shouldLetTheHeirAlonePassTheRightOn() {
        assertThat(name(DecreeKind.NAME_HEIR, 0, 3, 0)).isEqualTo(3);
        final long first = view().heirNamedAt();
        assertThat(first).isEqualTo(rig.engine().sequence());
        assertThat(name(DecreeKind.NAME_HEIR, 4, 4, first)).isEqualTo(3);
        assertThat(name(DecreeKind.NAME_HEIR, 3, 32, first)).isEqualTo(3);
        assertThat(name(DecreeKind.NAME_HEIR, 3, -1, first)).isEqualTo(3);
        assertThat(name(DecreeKind.NAME_HEIR, 3, 0, first)).isZero();
        assertThat(name(DecreeKind.FORCE_HEIR, 3, 3, view().heirNamedAt())).isEqualTo(3);
        assertThat(name(DecreeKind.NAME_HEIR, 3, 0, first)).as("one that comes again").isEqualTo(3);

        rig.generation(0, 35, false);
        assertThat(name(DecreeKind.NAME_HEIR, 0, 4, 0)).as("of the generation before").isEqualTo(-1);
    }

    @Test
    void shouldHandOverToMembersThatTheTargetIsAmong() {
        rig.decree(SITES, DecreeKind.HAND_OVER, decree -> decree.target(3).members(0b10111));
        assertThat(view().nextGeneration()).isZero();
        rig.decree(SITES, DecreeKind.HAND_OVER, decree -> decree.target(3).members(0b11001));
        assertThat(List.of(view().nextGeneration(), view().nextMembers())).containsExactly(35, 0b11001);

        assertThat(rig.generation(0, 35, false)).isEmpty();
        assertThat(view().nextGeneration()).isZero();
        assertThat(rig.generation(0, 35, true)).as("no generation begins twice").isEmpty();
        assertThat(rig.decree(SITES, DecreeKind.OUTAGE, decree -> decree.generation(35))).hasSize(1);
        assertThat(rig.engine().epoch()).isEqualTo(35L << 48);
    }

    @Test
    void shouldTellALogonWhereItsOwnGenerationEnded() {
        assertThat(restated(101, -1)).isEmpty();
        rig.send(101, EngineRig.limit(1, Side.BUY, 100, 10));
        rig.send(201, EngineRig.limit(1, Side.SELL, 100, 10));
        assertThat(view().sessions()).contains(new OutageView.SessionEnd(101, 10, 1, 2, true));
        final long first = rig.engine().sequence();
        rig.generation(0, 35, false);
        assertThat(rig.lost(101)).singleElement().asString().endsWith("LOST");
        rig.session(104, 10, EngineRig.TRADER, 4);
        final long second = rig.engine().sequence();
        rig.generation(0, 68, false);

        assertThat(restated(101, 0)).containsExactly(first, 1L, 2L);
        assertThat(restated(104, 0)).containsExactly(first, 0L, 0L);
        assertThat(restated(101, 35)).containsExactly(second, 2L, 3L);
        assertThat(restated(101, 36)).as("a rival's").startsWith(-1L);
        assertThat(restated(101, 68)).isEmpty();
        IntStream.range(3, 10).forEach(count -> rig.generation(0, 32 * count, false));
        assertThat(restated(101, 0)).as("nine generations ago").startsWith(-1L);
        assertThat(restated(101, 35)).startsWith(second);
    }

    @Test
    void shouldNotCountAsKeptWhatTheNewGenerationsFirstRecordTells() {
        rig.send(101, new NewSpecialOrder().instrument(7).clientOrderId(0, 1).quantity(10).limit(95).goodTill(2_000));
        final long events = view().sessions().get(1).lastEvent();

        assertThat(rig.time(3_000).generation(0, 35, false)).hasSize(1);
        assertThat(restated(101, 0)).endsWith(events);
        assertThat(restated(201, 0)).endsWith(0L);
    }

    @Test
    void shouldPromoteOnOlderRulesAndElseAnswerAsOlderBinariesDo() {
        final EngineRig older = new EngineRig(CONFIG.beginningWith(3)).readyToTrade();
        older.open(SITES, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> older.report(SITES, member, 3));
        assertThat(older.decree(101, DecreeKind.OUTAGE, decree -> decree.header().session(101).commandNumber(1)))
            .singleElement().asString().contains("REJECTED").endsWith("UNKNOWN_TEMPLATE");
        assertThat(older.engine().outage().isInForce()).isFalse();

        assertThat(older.generation(0, 35, true)).isEmpty();
        IntStream.range(3, 6).forEach(member -> older.report(SITES, member, 4));
        older.send(EngineRig.OPERATOR, new ChangeLogicVersion().logicVersion(4));
        assertThat(older.engine().outage().isInForce()).as("whatever the lost members knew").isTrue();
    }

    private int name(final DecreeKind kind, final int sender, final int target, final long namedAt) {
        assertThat(rig.decree(SITES, kind, decree -> decree.site(sender).target(target).namedAt(namedAt))).isEmpty();
        return view().heir();
    }

    /** Of an engine that is made anew from a snapshot. */
    private OutageView view() {
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
        return rig.engine().outage();
    }

    private List<Long> restated(final int session, final int generation) {
        view();
        rig.command.setMemory(0, 64, (byte) 0);
        new LogonEncoder().wrapAndApplyHeader(rig.command, 0, new MessageHeaderEncoder())
            .header().partition(1).session(session).reserved2(generation);
        rig.engine().apply(
            rig.engine().sequence() + 1, 0, session, rig.command, 0, 8 + LogonEncoder.BLOCK_LENGTH, rig.events);
        if (rig.events.count() == 1) {
            return List.of();
        }
        final SessionRestatedDecoder told = new SessionRestatedDecoder()
            .wrapAndApplyHeader(rig.events.buffer(), rig.events.eventsOffset(), new MessageHeaderDecoder());
        assertThat(List.of(told.header().session(), told.generation())).containsExactly(session, generation);
        return List.of(told.lastSequence(), told.lastCommandNumber(), told.lastEventNumber());
    }
}
