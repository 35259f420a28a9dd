package io.everbook.engine.rules.extension;

import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineSession;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.extension.EventWriter;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Audience;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionCommandTest extends ExtensionFixture {
    @Test
    @Rule("EXT-2")
    void shouldPassTheFieldsOfACommand() {
        decision = command -> {
            note(command.type(), command.session(), command.account(), command.instrument(), command.value(0),
                command.value(1), command.value(command.session() == OPERATOR ? 55 : 31), host.timeNs());
            return Reason.NONE;
        };
        accept(ALICE, command(Role.TRADER).instrument(SPOT).value(0, -1).value(31, 31));
        assertThat(events("session", "terminal")).containsExactly("CommandAccepted 2 true");
        accept(command(Role.SYSTEM).account(BOB).value(55, 55));

        assertThat(seen).containsExactly("0 2 2 9 -1 0 31 1000", "5 1 3 0 0 0 55 1000");
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    @Rule("EXT-2")
    void shouldRequireTheRoleThatTheExtensionNames(final Role role) {
        session(20, ALICE, new DefineSession().trader(role == Role.TRADER).risk(role == Role.RISK)
            .withdraw(role == Role.WITHDRAW).prices(role == Role.PRICES).marketOps(role == Role.MARKET_OPS)
            .system(role == Role.SYSTEM));
        for (final Role required : Role.values()) {
            assertThat(send(20, command(required))).as("%s", required)
                .isEqualTo(required == role ? Reason.NONE : Reason.NOT_AUTHORISED);
        }
    }

    @Test
    @Rule("EXT-2")
    void shouldCheckACommandBeforeTheExtensionSeesIt() {
        during("onCommand", () -> note("called"));
        assertThat(send(ALICE, ExtensionCommand.of(999, 0))).isEqualTo(Reason.UNKNOWN_EXTENSION);
        assertThat(send(ALICE, ExtensionCommand.of(ID, 99))).isEqualTo(Reason.UNKNOWN_EXTENSION);
        assertThat(send(ALICE, command(Role.TRADER).account(BOB))).isEqualTo(Reason.UNKNOWN_ACCOUNT);
        assertThat(send(OPERATOR, command(Role.SYSTEM).account(99))).isEqualTo(Reason.UNKNOWN_ACCOUNT);
        assertThat(send(ALICE, command(Role.TRADER).instrument(99))).isEqualTo(Reason.UNKNOWN_INSTRUMENT);
        assertThat(send(ALICE, command(Role.TRADER).validUntilNs(1))).isEqualTo(Reason.STALE);
        assertThat(send(OPERATOR, ExtensionCommand.of(ID, Role.SYSTEM.ordinal())))
            .as("it would bypass dual control").isEqualTo(Reason.NOT_AUTHORISED);
        assertThat(seen).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "POSITION_LIMIT"})
    @Rule("EXT-2")
    void shouldDecideAResentCommandOnce(final Reason result) {
        during("onCommand", () -> note("called"));
        assertThat(decide(() -> result)).isEqualTo(result);
        driver.restore();
        driver.resend(OPERATOR, command(Role.SYSTEM));

        assertThat(events("result")).containsExactly("AlreadyDecided " + result);
        assertThat(seen).hasSize(1);
    }

    @Test
    @Rule("EXT-2")
    void shouldDeliverEachEventToItsAudience() {
        session(20, ALICE, new DefineSession());
        accept(new ChangeSession().targetSession(20).account(ALICE));
        accept(new DefineAccount().account(30).participant(BOB));
        call(() -> {
            host.publish(Audience.ACCOUNT, 1, ALICE, FUTURE);
            host.publish(Audience.ACCOUNT, 2, 30, 0);
            host.publish(Audience.PUBLIC, 3, 0, OWNED);
            host.publish(Audience.OPERATOR, 65_534, 0, 0);
        });

        assertThat(only("ExtensionEvent", "session", "audience", "eventType", "account", "participant", "instrument",
            "duplicate")).containsExactly("2 ACCOUNT 1 2 2 7 0", "20 ACCOUNT 1 2 2 7 1", "1 ACCOUNT 2 30 3 0 0",
                "1 PUBLIC 3 0 0 8 0", "1 OPERATOR 65534 0 0 0 0");
        assertThat(only("ExtensionEvent", "extension", "terminal")).containsOnly("100 false");
        assertThat(only("ExtensionEvent", "eventNumber")).doesNotContain("0");
    }

    @Test
    @Rule("EXT-2")
    void shouldBoundEventsAndTheirValues() {
        call(() -> {
            final EventWriter writer = host.publish(Audience.PUBLIC, 1, 0, 0);
            LongStream.rangeClosed(1, 12).forEach(writer::add);
            assertThatThrownBy(() -> writer.add(13));
            IntStream.range(1, ExtensionHost.MAX_EVENTS).forEach(i -> host.publish(Audience.PUBLIC, 1, 0, 0).add(i));
            assertThatThrownBy(() -> host.publish(Audience.PUBLIC, 1, 0, 0));
        });

        assertThat(only("ExtensionEvent", "values")).hasSize(ExtensionHost.MAX_EVENTS)
            .startsWith("[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]", "[1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]");
    }

    @Test
    @Rule("EXT-2")
    void shouldThrowOnAnInvalidEvent() {
        assertThrowing(() -> host.publish(Audience.PUBLIC, 0, 0, 0), () -> host.publish(Audience.PUBLIC, 65_535, 0, 0),
            () -> host.publish(Audience.PUBLIC, 1, ALICE, 0), () -> host.publish(Audience.ACCOUNT, 1, 99, 0),
            () -> host.publish(Audience.ACCOUNT, 1, FUND, 0), () -> host.publish(Audience.PUBLIC, 1, 0, FOREIGN),
            () -> host.publish(Audience.NULL_VAL, 1, 0, 0), () -> host.publish(null, 1, 0, 0));
    }
}
