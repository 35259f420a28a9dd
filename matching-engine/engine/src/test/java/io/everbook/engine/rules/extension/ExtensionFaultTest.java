package io.everbook.engine.rules.extension;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangePolicy;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.SteerReopening;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.engine.ExtensionsView;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Steering;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionFaultTest extends ExtensionFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Rule("EXT-4")
    void shouldUndoACallThatRejectsOrThrows(final boolean isFault) {
        accept(BOB, limit(SELL, 100, 10));
        call(() -> host.schedule(1, SECOND));
        assertThat(decide(() -> {
            store(1, 1);
            pay(ALICE, FUND, 5);
            host.schedule(1, ExtensionHost.NEVER);
            host.schedule(2, 2_000);
            host.publish(Audience.PUBLIC, 1, 0, 0);
            host.own(SPOT, false);
            host.cancelOrders(BOB, FUTURE, EndReason.EXTENSION);
            host.bookTrade(ALICE, BOB, OWNED, 100, 10, 1);
            return isFault ? fail() : Reason.RISK_REFUSED;
        })).isEqualTo(isFault ? Reason.EXTENSION_FAILED : Reason.RISK_REFUSED);
        assertThat(events()).isSubsetOf("CommandRejected", "PolicyFailed", "InstrumentStateChanged");

        driver.send(OPERATOR, new ChangePolicy().extension("V1"));
        assertThat(events()).containsExactly("PolicyChanged");
        assertThat(List.of(stored(1), usd(ALICE), usd(FUND), engine().nextDueNs()))
            .containsExactly(0L, DEPOSIT, 0L, SECOND);
        assertThat(engine().extensions().ownerOf(SPOT)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"roleFor", "onCommand", "onTimer", "checkOrder", "checkTrade", "onTrade",
        "checkCorrection", "onOrdersEnded", "mayOpen", "mayJoinUncross", "onStateChange", "onOutage",
        "checkInstrument", "checkDebit", "onAccountClose"})
    @Rule("EXT-4")
    void shouldHaltOnlyItsOwnInstrumentsWhicheverCallThrows(final String call) {
        during(call, ExtensionFixture::fail);
        playUntilFailure();

        assertThat(engine().policyFailure()).hasStackTraceContaining("scripted fault");
        assertThat(only("PolicyFailed", "session", "policy", "name")).containsOnly("1 EXTENSION V1");
        assertThat(only("InstrumentStateChanged", "instrument", "state", "reason")).contains("8 HALTED POLICY");
        assertThat(Stream.of(FUTURE, OWNED, SPOT, FOREIGN).filter(id -> stateOf(id) == InstrumentState.HALTED))
            .containsExactly(FUTURE, OWNED);
        assertThat(engine().extensions().list()).extracting(ExtensionsView.Status::failed).containsExactly(true, false);
    }

    @Test
    @Rule("EXT-4")
    void shouldAllowChangesAndRequestsOnlyInTheirCalls() {
        for (final Method method : Extension.class.getMethods()) {
            during(method.getName(), () -> {
                attempt(method.getName() + " writes", () -> store(1, stored(1) + 1));
                attempt(method.getName() + " schedules", () -> host.schedule(9, 9 * SECOND));
                attempt(method.getName() + " posts", () -> pay(POOL, FUND, 1));
                attempt(method.getName() + " publishes", () -> host.publish(Audience.PUBLIC, 1, 0, 0));
                attempt(method.getName() + " requests", () -> host.setPrices(OWNED, 100, 100));
            });
        }
        playUntilFailure();

        final List<String> allowed = new ArrayList<>(
            List.of("onCommand requests", "onTimer requests", "onAccountClose writes", "onAccountClose schedules"));
        for (final String call : List.of("onCommand", "onTimer", "onActivation", "checkOrder", "onTrade",
            "onOrdersEnded", "onStateChange", "onOutage")) {
            Stream.of(" writes", " schedules", " posts", " publishes").forEach(change -> allowed.add(call + change));
        }
        assertThat(new TreeSet<>(seen)).containsExactlyInAnyOrderElementsOf(allowed);
    }

    @Test
    @Rule("EXT-4")
    void shouldTreatAnInvalidResultOrAnErrorAsAFault() {
        for (final Supplier<Reason> result : List.<Supplier<Reason>>of(
            () -> null, () -> Reason.NULL_VAL, () -> Reason.SEQUENCE_GAP, () -> {
                throw new AssertionError("an assertion of the extension");
            })) {
            assertThat(decide(result)).isEqualTo(Reason.EXTENSION_FAILED);
            assertThat(events()).contains("PolicyFailed");
            accept(new ChangePolicy().extension("V1"));
        }
    }

    @Test
    @Rule("EXT-4")
    void shouldAnswerCancelsAndTradeElsewhereUntilItIsActivatedAgain() {
        accept(BOB, limit(SELL, 100, 10).clientOrderId(1, 1));
        call(() -> host.schedule(1, SECOND));
        decide(ExtensionFixture::fail);
        Stream.of(Extension.class.getMethods()).forEach(call -> during(call.getName(), () -> note(call.getName())));

        advanceTo(SECOND);
        assertThat(engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
        assertThat(send(ALICE, command(Role.TRADER))).isEqualTo(Reason.EXTENSION_FAILED);
        assertThat(send(ALICE, limit(BUY, 100, 10))).isEqualTo(Reason.WRONG_STATE);
        accept(BOB, new CancelOrder().instrument(FUTURE).clientOrderId(1, 1));
        for (final int instrument : List.of(SPOT, FOREIGN)) {
            accept(ALICE, limit(SELL, 100, 10).instrument(instrument));
            accept(CAROL, limit(BUY, 100, 10).instrument(instrument));
            assertThat(only("OrderExecuted")).hasSize(2);
        }
        assertThat(seen).isEmpty();

        accept(new ChangePolicy().extension("V2"));
        accept(state(InstrumentState.OPENING_AUCTION));
        accept(state(InstrumentState.CONTINUOUS));
        trade(10);
        assertThat(seen).containsSubsequence("onActivation", "onTimer", "onTrade");
    }

    @Test
    @Rule("EXT-4")
    void shouldNotOpenWhileItHasFailed() {
        accept(state(InstrumentState.OPENING_AUCTION));
        trade(10);
        decide(ExtensionFixture::fail);
        send(OPERATOR, state(InstrumentState.OPENING_AUCTION));
        send(OPERATOR, state(InstrumentState.CONTINUOUS));

        assertThat(only("OrderExecuted")).isEmpty();
        assertThat(stateOf(FUTURE)).isNotEqualTo(InstrumentState.CONTINUOUS);
    }

    @Test
    @Rule("EXT-4")
    void shouldKeepEarlierFillsButNotTheTradeWhoseSettlementThrows() {
        accept(new SetFees().rates(1_000, 2_000));
        accept(BOB, limit(SELL, 100, 10));
        accept(CAROL, limit(SELL, 100, 10));
        during("onTrade", () -> {
            pay(ALICE, FUND, 100);
            if (host.available(FUND, USD) > 100) {
                fail();
            }
        });
        send(ALICE, limit(BUY, 100, 20));

        assertThat(only("OrderExecuted", "session")).containsExactlyInAnyOrder("2", "3");
        assertThat(only("OrderCancelled", "session", "reason")).containsExactly("2 EXTENSION");
        assertThat(List.of(usd(ALICE), usd(CAROL), usd(0))).containsExactly(DEPOSIT - 102, DEPOSIT, 3L);
        assertThat(engine().book(FUTURE).quantity(SELL, 0)).isEqualTo(10);
    }

    @Test
    @Rule("EXT-4")
    void shouldContainAnErrorOfItsOwnAndReportWhereItWasThrown() {
        final Error error = new Error("not implemented");

        assertThat(decide(() -> {
            throw error;
        })).isEqualTo(Reason.EXTENSION_FAILED);
        assertThat(engine().policyFailure().getStackTrace()).isEqualTo(error.getStackTrace());
    }

    @Test
    @Rule("EXT-4")
    void shouldContainAnExceptionThatCannotDescribeItself() {
        assertThat(decide(() -> {
            throw new BrokenMessageException();
        })).isEqualTo(Reason.EXTENSION_FAILED);
        assertThat(engine().policyFailure()).hasStackTraceContaining("BrokenMessageException");
    }

    @Test
    @Rule("EXT-4")
    void shouldNotTurnAnErrorOfOneSiteIntoAResult() {
        assertThatThrownBy(() -> decide(() -> {
            throw new NoClassDefFoundError("a library of the extension");
        })).isInstanceOf(NoClassDefFoundError.class);
    }

    private void attempt(final String what, final Runnable use) {
        try {
            use.run();
            note(what);
        } catch (final RuntimeException ex) {
            assertThat(ex).message().isNotBlank();
        }
    }

    /** Reaches every call of the extension. */
    private void playUntilFailure() {
        decision = command -> {
            host.schedule(1, 0);
            return Reason.NONE;
        };
        for (final Command<?> command : List.of(new ChangePolicy().extension("V1"), command(Role.SYSTEM),
            limit(SELL, 100, 10), limit(BUY, 100, 10), new BustTrade().instrument(FUTURE).bust(1),
            state(InstrumentState.OPENING_AUCTION), limit(SELL, 100, 10), state(InstrumentState.CONTINUOUS),
            filters(5, 10), new AdjustBalance().account(ALICE).asset(USD).withdraw(1),
            new DefineAccount().account(30).participant(BOB), new CloseAccount().account(30),
            new SteerReopening().instrument(FUTURE).steering(Steering.OUTAGE))) {
            driver.send(command instanceof NewOrder ? ALICE : OPERATOR, command);
            if (engine().policyFailure() != null) {
                return;
            }
        }
    }

    private static final class BrokenMessageException extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("a fault in the message");
        }
    }
}
