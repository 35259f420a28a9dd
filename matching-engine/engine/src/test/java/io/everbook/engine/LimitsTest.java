package io.everbook.engine;

import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.RaiseLimits;
import io.everbook.api.RequireApproval;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LimitsTest {
    private static final EngineConfig CONFIG = EngineConfig.builder().logicVersion(6).maxOrders(3).maxParticipants(4)
        .maxSessions(7).maxConnections(9).maxInstruments(2).maxAccounts(5).conclude().amongSites();

    private EngineRig rig = new EngineRig(CONFIG).readyToTrade();
    private int lastId = 1_000;

    /** With how many the rig has made. */
    private enum Limit {
        ORDERS(0, RaiseLimits::maxOrders, EngineLimits::maxOrders),
        PARTICIPANTS(3, RaiseLimits::maxParticipants, EngineLimits::maxParticipants),
        SESSIONS(5, RaiseLimits::maxSessions, EngineLimits::maxSessions),
        CONNECTIONS(5, RaiseLimits::maxConnections, EngineLimits::maxConnections),
        INSTRUMENTS(1, RaiseLimits::maxInstruments, EngineLimits::maxInstruments),
        ACCOUNTS(0, RaiseLimits::maxAccounts, EngineLimits::maxAccounts);

        final int held;
        final BiFunction<RaiseLimits, Integer, RaiseLimits> field;
        final ToIntFunction<EngineLimits> value;

        Limit(
            final int held, final BiFunction<RaiseLimits, Integer, RaiseLimits> field,
            final ToIntFunction<EngineLimits> value) {
            this.held = held;
            this.field = field;
            this.value = value;
        }

        RaiseLimits to(final int most) {
            return field.apply(new RaiseLimits(), most);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Rule("CAP-1")
    void shouldTakeAsManyMoreAsALimitWasRaisedByAlsoFromASnapshot(final Limit limit) {
        final int first = inForce(limit);
        assertThat(fill(limit)).isEqualTo(first - limit.held);

        assertThat(outcome(limit.to(first + 2))).isEqualTo("DONE");
        assertThat(fill(limit)).isEqualTo(2);
        outcome(limit.to(first + 1_500));
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));

        assertThat(fill(limit)).isEqualTo(1_498);
        final EngineLimits restored = SnapshotCopy.of(rig.engine(), CONFIG).limits();
        for (final Limit each : Limit.values()) {
            assertThat(each.value.applyAsInt(restored)).as(each.name()).isEqualTo(
                each.value.applyAsInt(MatchingEngine.create(CONFIG).limits()) + (each == limit ? 1_500 : 0));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Rule("CAP-1")
    void shouldRaiseNoneWhereOneShrinksOrIsAboveTheMost(final Limit limit) {
        final int most = limit == Limit.ORDERS ? 1 << 24 : 1 << 20;
        outcome(limit.to(20));
        final EngineLimits before = rig.engine().limits();

        for (final int wrong : new int[] {19, -1, Integer.MIN_VALUE, most + 1}) {
            assertThat(outcome(limit.field.apply(new RaiseLimits().maxOrders(50).maxAccounts(50), wrong)))
                .isEqualTo("INVALID_FIELD");
        }
        assertThat(rig.engine().limits()).isSameAs(before);
        assertThat(outcome(limit.to(most))).isEqualTo("DONE");
        assertThat(inForce(limit)).isEqualTo(most);
    }

    @Test
    void shouldLeaveHashAndSnapshotAsTheyWereUntilOneIsRaised() {
        final EngineRig roomy = new EngineRig(EngineConfig.builder().logicVersion(6).conclude().amongSites());
        roomy.readyToTrade().send(OPERATOR, new RaiseLimits());
        final EngineLimits before = rig.engine().limits();
        assertThat(outcome(new RaiseLimits())).isEqualTo("DONE");

        assertThat(rig.engine().limits()).isSameAs(before).isEqualTo(new EngineLimits(3, 4, 7, 9, 2, 5));
        assertThat(SnapshotCopy.records(rig.engine())).usingElementComparator(Arrays::compare)
            .containsExactlyElementsOf(SnapshotCopy.records(roomy.engine()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void shouldRefuseASnapshotWhoseLimitWasChanged(final int field) {
        outcome(Limit.ORDERS.to(4));
        final List<byte[]> records = SnapshotCopy.records(rig.engine());
        final ByteBuffer limits = ByteBuffer.wrap(records.get(1)).order(ByteOrder.LITTLE_ENDIAN);

        limits.putInt(8 + 4 * field, 100);
        assertThatThrownBy(() -> SnapshotCopy.restore(records, CONFIG)).hasMessageContaining("the full hash is");
        limits.putInt(8 + 4 * field, Integer.MAX_VALUE);
        assertThatThrownBy(() -> SnapshotCopy.restore(records, CONFIG))
            .isInstanceOf(EverbookException.class).hasMessageContaining("a limit is out of range");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    @Rule("CAP-1")
    void shouldBeUnknownToOlderRulesAlsoAsWhatTakesTwo(final int logicVersion) {
        rig = new EngineRig(CONFIG.beginningWith(logicVersion)).readyToTrade();
        persons();

        assertThat(rig.send(2, Limit.ORDERS.to(4))).as("not attributed")
            .containsExactly("2 REJECTED #1 template 64 i0 o- c0 UNKNOWN_TEMPLATE");
        assertThat(outcome(takesTwo())).isEqualTo("INVALID_FIELD");
        assertThat(inForce(Limit.ORDERS)).isEqualTo(3);
    }

    @Test
    void shouldTakeTwoPersonsWhereThatIsRequired() {
        persons();
        assertThat(outcome(takesTwo())).isEqualTo("DONE");

        assertThat(rig.send(2, Limit.ORDERS.to(4)))
            .containsExactly("2 BY 1 p2", "2 REJECTED #1 template 64 i0 o- c0 AWAITS_APPROVAL");
        assertThat(inForce(Limit.ORDERS)).isEqualTo(3);
        assertThat(rig.send(3, Limit.ORDERS.to(4)).get(0)).isEqualTo("3 BY 1 p3 p2");
        assertThat(inForce(Limit.ORDERS)).isEqualTo(4);
    }

    private static RequireApproval takesTwo() {
        return new RequireApproval().commandTemplate(new RaiseLimits().templateId());
    }

    /** Sessions 2 and 3, each by a key of its own. */
    private void persons() {
        for (final int session : List.of(2, 3)) {
            final String name = "p" + session;
            outcome(new DefineSession().newSession(session).participant(1).window(4).trader(false).system(true));
            outcome(new DefineKey().participant(1).name(name).proof("ed25519:%064d".formatted(session))
                .rights(KeyRight.SYSTEM));
            rig.open(session, 1, rig.engine().access().keys().stream()
                .filter(key -> key.name().equals(name)).findFirst().orElseThrow().id());
            rig.logon(session, session);
        }
    }

    private int inForce(final Limit limit) {
        return limit.value.applyAsInt(rig.engine().limits());
    }

    /** How many are taken before the first is too many. */
    private int fill(final Limit limit) {
        return (int) IntStream.range(0, 2_000).takeWhile(i -> takes(limit, ++lastId)).count();
    }

    private boolean takes(final Limit limit, final int id) {
        return !"TOO_MANY".equals(switch (limit) {
            case ORDERS -> outcome(101, EngineRig.limit(id, Side.BUY, 100, 10));
            case PARTICIPANTS -> outcome(new DefineParticipant().participant(id));
            case SESSIONS -> outcome(new DefineSession().newSession(id).participant(10).window(1).trader(true));
            case CONNECTIONS -> rig.open(id, 10).isEmpty() && rig.engine().isOpen(id) ? "OPEN" : "TOO_MANY";
            case INSTRUMENTS -> outcome(new DefineInstrument().instrument(id));
            case ACCOUNTS -> outcome(new DefineAccount().account(id).participant(10));
        });
    }

    private String outcome(final Command<?> command) {
        return outcome(OPERATOR, command);
    }

    private String outcome(final int session, final Command<?> command) {
        final List<String> events = rig.send(session, command);
        final String[] last = events.get(events.size() - 1).split(" ");
        return last["REJECTED".equals(last[1]) ? last.length - 1 : 1];
    }
}
