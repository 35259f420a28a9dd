package io.everbook.testkit;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineSession;
import io.everbook.api.SetBustWindow;
import io.everbook.api.SteerReopening;
import io.everbook.api.extension.Role;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Steering;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Mixes an integrator's commands with orders, time steps, busts, kill switches, outages and auctions. One thread. */
final class ExtensionFlow {
    /** The state is hashed after every record, so the windows of trades and commands are kept small. */
    private static final int WINDOW = 8;
    private static final int CYCLE = 250;
    private static final int AUCTION_LENGTH = 30;
    private static final int KILL_STEP = 100;
    private static final int KILL_LENGTH = 40;
    /** The number of powers of 2 that the time steps range over. */
    private static final int TIME_SCALES = 12;
    private static final int SESSIONS_PER_ROLE = 100;

    private final RecordedRun run;
    private final RandomFlow orders;
    private final int instrument;
    private final long maxTimeStepNs;
    private final SplittableRandom random;
    private final List<Source> sources;
    private final List<Map<Reason, Integer>> results = new ArrayList<>();
    private int step;
    private int disabled;

    record Source(Role role, ExtensionCheck.Generator generator) {
    }

    ExtensionFlow(
        final RecordedRun run, final TestMarket market, final long seed, final long maxTimeStepNs,
        final List<Source> sources) {
        this.run = run;
        this.maxTimeStepNs = maxTimeStepNs;
        this.sources = sources;
        instrument = market.instrument();
        random = new SplittableRandom(seed);
        orders = new RandomFlow(run, market, random.nextLong());
        sources.forEach(source -> results.add(new TreeMap<>()));
    }

    void defineMarket() {
        orders.defineMarket(Allocation.FIFO);
        run.administer(new SetBustWindow().trades(WINDOW));
        for (int account = 1; account <= RandomFlow.ACCOUNTS; account++) {
            run.administer(new ChangeSession().targetSession(sessionOf(Role.TRADER, account)).account(account));
            for (final Role role : List.of(Role.RISK, Role.WITHDRAW, Role.PRICES)) {
                if (sources.stream().anyMatch(source -> source.role() == role)) {
                    defineSession(role, account);
                }
            }
        }
    }

    void play(final int commands) {
        for (int i = 0; i < commands; i++) {
            step = (step + 1) % CYCLE;
            final int percent = random.nextInt(100);
            if (step == CYCLE - AUCTION_LENGTH) {
                operate(new SteerReopening().steering(Steering.OUTAGE));
                operate(new ChangeInstrumentState().state(InstrumentState.OPENING_AUCTION));
            } else if (step == 0) {
                operate(new ChangeInstrumentState().state(InstrumentState.CONTINUOUS));
            } else if (step == KILL_STEP || step == KILL_STEP + KILL_LENGTH) {
                disabled = step == KILL_STEP ? 1 + disabled % RandomFlow.ACCOUNTS : disabled;
                run.submit(Genesis.OPERATOR_SESSION, new ChangeAccount().account(disabled).enabled(step != KILL_STEP));
            } else if (percent == 0) {
                operate(new BustTrade().bust(run.executions() / 2));
            } else if (percent <= 10) {
                run.advanceTime(random.nextLong(maxTimeStepNs) >> random.nextInt(TIME_SCALES));
            } else if (percent <= 50 && !sources.isEmpty()) {
                generate(random.nextInt(sources.size()));
            } else {
                orders.submitOrder();
            }
        }
    }

    void requireAcceptedCommands() {
        for (int i = 0; i < sources.size(); i++) {
            if (!results.get(i).containsKey(Reason.NONE)) {
                throw run.failure("no command of generator " + (i + 1) + " (" + sources.get(i).role()
                    + ") was accepted, so the check is incomplete; rejections: " + results.get(i));
            }
        }
    }

    private void defineSession(final Role role, final int account) {
        final int session = sessionOf(role, account);
        final int participant = RandomFlow.traderOf(account);
        run.administer(new DefineSession().newSession(session).participant(participant).window(WINDOW).trader(false)
            .risk(role == Role.RISK).withdraw(role == Role.WITHDRAW).prices(role == Role.PRICES));
        if (role != Role.PRICES) {
            run.administer(new ChangeSession().targetSession(session).account(account));
        }
        run.logon(session, participant);
    }

    private void generate(final int index) {
        final Source source = sources.get(index);
        final int account = 1 + random.nextInt(RandomFlow.ACCOUNTS);
        final Command<?> command = source.generator().next(random, account, run.timeNs(), run.nextSequence());
        if (command != null) {
            results.get(index).merge(run.submit(sessionOf(source.role(), account), command), 1, Integer::sum);
        }
    }

    /** The extension may refuse or delay the command. */
    private void operate(final Command<?> command) {
        run.submit(Genesis.OPERATOR_SESSION, command.instrument(instrument));
    }

    private static int sessionOf(final Role role, final int account) {
        return switch (role) {
            case TRADER -> RandomFlow.traderOf(account);
            case RISK, WITHDRAW, PRICES -> role.ordinal() * SESSIONS_PER_ROLE + account;
            case MARKET_OPS, SYSTEM -> Genesis.OPERATOR_SESSION;
        };
    }
}
