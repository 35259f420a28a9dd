package io.everbook.engine.rules.extension;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Role;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A spot exchange with two scripted extensions. The first clears FUTURE and owns OWNED without clearing it, the second
 * clears FOREIGN, and SPOT has no owner. Ticks are 5 and lots are 10. A trader's session, participant and account have
 * the same id. The engine is restored from a snapshot before each command of a test.
 */
abstract class ExtensionFixture {
    static final int OPERATOR = Driver.OPERATOR;
    static final int ID = 100;
    static final int OTHER_ID = 101;
    static final int FUND = ExtensionIds.account(ID, ExtensionIds.FUND);
    static final int POOL = ExtensionIds.account(ID, 1);
    static final int FUTURE = 7;
    static final int OWNED = 8;
    static final int SPOT = 9;
    static final int FOREIGN = 10;
    static final int ALICE = 2;
    static final int BOB = 3;
    static final int CAROL = 4;
    static final int USD = 1;
    static final int GOLD = 2;
    static final long DEPOSIT = 1_000_000;
    static final long SECOND = 1_000_000_000;

    /** What the scripts have observed. */
    final List<String> seen = new ArrayList<>();
    Driver driver;
    ExtensionHost host;
    ExtensionHost otherHost;
    String version;
    Extension script = new Script();
    Function<CommandView, Reason> decision = command -> Reason.NONE;
    private long clientId;
    private boolean restores;

    /** Command types are the ordinals of their roles. */
    class Script implements Extension {
        @Override
        public Role roleFor(final int commandType) {
            return commandType < Role.values().length ? Role.values()[commandType] : null;
        }

        @Override
        public Reason onCommand(final CommandView command) {
            return decision.apply(command);
        }
    }

    @BeforeEach
    void open() {
        open(config().conclude(), Budget.EVENTS_PER_RECORD);
    }

    void open(final EngineConfig config, final int budget) {
        restores = false;
        driver = new Driver(config, budget);
        IntStream.of(FUTURE, OWNED, SPOT, FOREIGN).forEach(this::instrument);
        for (final int id : List.of(ALICE, BOB, CAROL)) {
            accept(new DefineParticipant().participant(id));
            accept(new DefineAccount().account(id).participant(id));
            session(id, id, new DefineSession());
            accept(new ChangeSession().targetSession(id).account(id));
            accept(new AdjustBalance().account(id).asset(USD).deposit(DEPOSIT));
            accept(new AdjustBalance().account(id).asset(GOLD).deposit(DEPOSIT));
        }
        accept(new ChangePolicy().extension("V1"));
        accept(new ChangePolicy().extension("OTHER"));
        request(() -> host.own(FUTURE, true));
        request(() -> host.own(OWNED, false));
        decision = command -> otherHost.own(FOREIGN, true);
        accept(ExtensionCommand.administrative(OTHER_ID, Role.SYSTEM.ordinal()));
        decision = command -> Reason.NONE;
        restores = true;
    }

    void openAtVersion7() {
        open(config().logicVersion(7).conclude(), Budget.EVENTS_PER_RECORD);
    }

    EngineConfig.Builder config() {
        return EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).maxOrders(256).spotRisk()
            .extension("V1", scripted("V1")).extension("V2", scripted("V2"))
            .extension("OTHER", new Factory(OTHER_ID, given -> {
                otherHost = given;
                return new Script();
            }));
    }

    private Factory scripted(final String name) {
        return new Factory(ID, given -> {
            host = given;
            version = name;
            return intercepted(() -> script, method -> { });
        });
    }

    /** Runs an action at the start of each call of one method. */
    void during(final String call, final Runnable action) {
        final Extension before = script;
        script = intercepted(() -> before, method -> {
            if (method.equals(call)) {
                action.run();
            }
        });
    }

    private static Extension intercepted(final Supplier<Extension> target, final Consumer<String> first) {
        return (Extension) Proxy.newProxyInstance(
            Extension.class.getClassLoader(), new Class<?>[] {Extension.class}, (proxy, method, arguments) -> {
                first.accept(method.getName());
                try {
                    return method.invoke(target.get(), arguments);
                } catch (final InvocationTargetException ex) {
                    throw ex.getCause();
                }
            });
    }

    void instrument(final int id) {
        accept(new DefineInstrument().instrument(id).tickSize(5).lotSize(10).priceRange(5, 10_000)
            .quantityRange(10, 1_000));
        accept(rules(id));
    }

    void session(final int id, final int participant, final DefineSession roles) {
        accept(roles.newSession(id).participant(participant).window(4));
        driver.logon(id, participant);
    }

    MatchingEngine engine() {
        return driver.engine();
    }

    /** Returns NONE if the command is accepted. */
    Reason send(final int session, final Command<?> command) {
        if (restores) {
            driver.restore();
        }
        driver.send(session, command);
        return driver.events().stream().filter(event -> event.is("CommandRejected") || event.is("CommandRefused"))
            .map(event -> (Reason) event.fields().get("reason")).findFirst().orElse(Reason.NONE);
    }

    void accept(final Command<?> command) {
        accept(OPERATOR, command);
    }

    void accept(final int session, final Command<?> command) {
        final Reason reason = send(session, command);
        assertThat(engine().policyFailure()).isNull();
        assertThat(reason).isEqualTo(Reason.NONE);
    }

    /** Runs code as the extension's decision on a command. */
    Reason decide(final Supplier<Reason> code) {
        decision = command -> code.get();
        final Reason reason = send(OPERATOR, command(Role.SYSTEM));
        decision = command -> Reason.NONE;
        return reason;
    }

    void request(final Supplier<Reason> code) {
        final Reason reason = decide(code);
        assertThat(engine().policyFailure()).isNull();
        assertThat(reason).isEqualTo(Reason.NONE);
    }

    void call(final Runnable code) {
        request(() -> {
            code.run();
            return Reason.NONE;
        });
    }

    /** Asserts that each use of the host throws and changes nothing. */
    void assertThrowing(final Runnable... uses) {
        final long hash = engine().businessHash();
        call(() -> IntStream.range(0, uses.length)
            .forEach(i -> assertThatThrownBy(uses[i]::run, "use %d", i).isInstanceOf(RuntimeException.class)));
        assertThat(events()).containsExactly("CommandAccepted");
        assertThat(engine().businessHash()).isEqualTo(hash);
    }

    void advanceTo(final long timeNs) {
        driver.restore();
        driver.at(timeNs).advance();
    }

    /** Returns the last record's events with some of their fields. */
    List<String> events(final String... fields) {
        return driver.events().stream().map(event -> event.text(fields)).toList();
    }

    /** Returns some fields of the last record's events of one type. */
    List<String> only(final String name, final String... fields) {
        return driver.events().stream().filter(event -> event.is(name))
            .map(event -> event.text(fields).substring(name.length()).strip()).toList();
    }

    void note(final Object... values) {
        seen.add(Stream.of(values).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    NewOrder limit(final Side side, final long price, final long quantity) {
        return new NewOrder().instrument(FUTURE).clientOrderId(0, ++clientId).side(side).limit(price)
            .quantity(quantity).timeInForce(TimeInForce.GTC);
    }

    NewSpecialOrder special(final Side side, final long quantity) {
        return new NewSpecialOrder().instrument(FUTURE).clientOrderId(0, ++clientId).side(side).quantity(quantity)
            .timeInForce(TimeInForce.GTC);
    }

    /** Alice buys from Bob at 100. */
    void trade(final long quantity) {
        accept(BOB, limit(SELL, 100, quantity));
        accept(ALICE, limit(BUY, 100, quantity));
    }

    InstrumentState stateOf(final int instrument) {
        return engine().venue().instrument(instrument).state();
    }

    void store(final long key, final long value) {
        host.table(1, 1).set(host.table(1, 1).findOrAdd(key), 0, value);
    }

    long stored(final long key) {
        return host.table(1, 1).get(host.table(1, 1).find(key), 0);
    }

    void pay(final int from, final int to, final long amount) {
        host.post(from, to, USD, amount, Purpose.OTHER, 0);
    }

    long usd(final int account) {
        return engine().balance(account, USD);
    }

    static Reason fail() {
        throw new IllegalStateException("scripted fault");
    }

    static ChangeInstrumentRules rules(final int instrument) {
        return new ChangeInstrumentRules().instrument(instrument).assets(GOLD, USD);
    }

    static ChangeInstrument filters(final long tick, final long lot) {
        return new ChangeInstrument().instrument(FUTURE).tickSize(tick).lotSize(lot).priceRange(5, 20_000)
            .quantityRange(10, 1_000);
    }

    static ChangeInstrumentState state(final InstrumentState state) {
        return new ChangeInstrumentState().instrument(FUTURE).state(state);
    }

    static ExtensionCommand command(final Role role) {
        return role == Role.MARKET_OPS || role == Role.SYSTEM
            ? ExtensionCommand.administrative(ID, role.ordinal()) : ExtensionCommand.of(ID, role.ordinal());
    }
}
