package io.everbook.testkit;

import io.everbook.api.EverbookException;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionCheckTest {
    private static final int ID = 100;
    private static final String NOT_DETERMINISTIC = "the extension is not deterministic";
    private static final String LOST_STATE = "the extension does not survive the snapshot";
    private static final AtomicLong SHARED = new AtomicLong();

    /** Stores a value at each command. Command types are the ordinals of their roles. */
    private static class Sound implements Extension {
        final ExtensionHost host;
        long field;

        Sound(final ExtensionHost host) {
            this.host = host;
        }

        @Override
        public Role roleFor(final int commandType) {
            return Role.values()[commandType];
        }

        @Override
        public Reason onCommand(final CommandView command) {
            final Table table = host.table(1, 1);
            table.set(table.findOrAdd(0), 0, value());
            host.schedule(command.account(), host.timeNs() + TimeUnit.SECONDS.toNanos(1));
            return command.instrument() == 0 ? Reason.NONE : host.own(command.instrument(), true);
        }

        long value() {
            return host.timeNs();
        }
    }

    private record Factory(int id, Function<ExtensionHost, Extension> code) implements ExtensionFactory {
        @Override
        public Extension create(final ExtensionHost host) {
            return code.apply(host);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPassASoundExtensionAndReachItsCalls() {
        final Set<String> calls = Collections.synchronizedSet(new TreeSet<>());
        final ExtensionCheck check = check(host -> (Extension) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Extension.class}, (proxy, method, arguments) -> {
                calls.add(method.getName());
                return method.invoke(new Sound(host), arguments);
            }));
        Stream.of(Role.values()).forEach(
            role -> check.generate(role, (random, account, timeNs, sequence) -> command(role)));

        assertThat(check.commands(600).run()).isGreaterThan(50);
        assertThat(calls).contains("onActivation", "onCommand", "onTimer", "checkOrder", "checkTrade", "onTrade",
            "checkCorrection", "onOrdersEnded", "mayOpen", "mayJoinUncross", "onStateChange", "onOutage");
    }

    static Stream<Arguments> faults() {
        return Stream.of(
            Arguments.of("field", storing(self -> self.field++), LOST_STATE),
            Arguments.of("static counter", storing(self -> SHARED.incrementAndGet()), NOT_DETERMINISTIC),
            Arguments.of("static that each run resets", storing(self -> {
                final long before = SHARED.getAndSet(self.host.sequence());
                return before > self.host.sequence() || self.host.table(1, 1).get(0, 0) == 0 ? 1 : before;
            }), LOST_STATE),
            Arguments.of("clock", storing(self -> System.nanoTime()), NOT_DETERMINISTIC),
            Arguments.of("random", storing(self -> ThreadLocalRandom.current().nextLong()), NOT_DETERMINISTIC),
            Arguments.of("thread", storing(self -> (long) Thread.currentThread().getName().hashCode()),
                NOT_DETERMINISTIC),
            Arguments.of("overflow", storing(self -> Math.multiplyExact(self.host.sequence() / 100, Long.MAX_VALUE)),
                "ArithmeticException"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    @Tag(Suite.MEDIUM)
    void shouldNameTheFault(final String name, final ExtensionCheck check, final String expected) {
        assertThatThrownBy(check::run).isInstanceOf(AssertionError.class)
            .hasMessageStartingWith("seed 7, sequence ").hasMessageContaining(expected);
    }

    @Test
    void shouldNameTheFirstRecordThatDiffersEvenIfTheValueIsOverwritten() {
        final AtomicLong first = new AtomicLong();
        final ExtensionCheck check =
            storing(self -> self.host.sequence() > 150 && first.compareAndSet(0, self.host.sequence()) ? 1L : 0L);

        assertThatThrownBy(check::run).hasMessageStartingWith("seed 7, sequence " + first + ": ")
            .hasMessageEndingWith("The state differs after this record: ExtensionCommand of type 0");
    }

    @Test
    void shouldFindAFieldThatMattersOnlyBriefly() {
        final ExtensionCheck check = check(host -> new Sound(host) {
            @Override
            public void onOutage(final int instrument) {
                field = host.sequence() + 4;
            }

            @Override
            public Reason checkOrder(final OrderView order) {
                return host.sequence() < field + 10 ? Reason.RISK_REFUSED : Reason.NONE;
            }
        });

        assertThatThrownBy(check.commands(400)::run).hasMessageContainingAll(LOST_STATE, "The events differ");
    }

    @Test
    void shouldReportAFlowThatDoesNotExerciseTheExtension() {
        assertThatThrownBy(check(Sound::new)
            .generate(Role.TRADER, (random, account, timeNs, sequence) -> command(Role.RISK))::run)
            .hasMessageContainingAll("no command of generator 2 (TRADER) was accepted", "NOT_AUTHORISED");
        assertThatThrownBy(check(host -> new Sound(host) {
            @Override
            public Verdict checkTrade(final TradeView trade) {
                return Verdict.REFUSED;
            }
        })::run).hasMessageContaining("nothing traded");
    }

    @Test
    void shouldRefuseInvalidSettings() {
        assertThatThrownBy(() -> new ExtensionCheck(EngineConfig.defaults(), "OWN"))
            .isInstanceOf(EverbookException.class).hasMessageContaining("'OWN'");
        assertThatThrownBy(() -> check(Sound::new).maxTimeStepNs(0)).hasMessageContaining("maxTimeStepNs=0 must be");
        assertThatThrownBy(() -> check(Sound::new).commands(99)).hasMessageContaining("commands=99 must be");
    }

    private static ExtensionCheck storing(final Function<Sound, Long> value) {
        return check(host -> new Sound(host) {
            @Override
            long value() {
                return value.apply(this);
            }
        });
    }

    private static ExtensionCheck check(final Function<ExtensionHost, Extension> code) {
        return new ExtensionCheck(EngineConfig.builder().extension("OWN", new Factory(ID, code)).conclude(), "OWN")
            .seed(7).commands(200).setup(command(Role.MARKET_OPS).instrument(1))
            .generate(Role.TRADER, (random, account, timeNs, sequence) -> account == 1 ? null : command(Role.TRADER));
    }

    private static ExtensionCommand command(final Role role) {
        return role == Role.MARKET_OPS || role == Role.SYSTEM
            ? ExtensionCommand.administrative(ID, role.ordinal()) : ExtensionCommand.of(ID, role.ordinal());
    }
}
