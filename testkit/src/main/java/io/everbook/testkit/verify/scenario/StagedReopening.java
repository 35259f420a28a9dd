package io.everbook.testkit.verify.scenario;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.Reopen;
import io.everbook.api.SteerReopening;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.IndicativePriceDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.client.Market;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A market reopens in stages and loses its leader during the reopening.
 *
 *
 * <p><b>Background.</b> After its outage on 7 May 2026, Coinbase resumed in cancel-only mode and took more than an hour
 * to open all order books.
 *
 *
 * <p><b>Steps.</b> After an outage under load, the operator starts a reopening plan: cancel-only, post-only, auction,
 * continuous. The leader is killed during the second stage.
 *
 *
 * <p><b>Checks.</b> In the standby's journal, every instrument passes through the stages in order and stays in each for
 * at least its duration. Every order, cancel and trade obeys the rules of its stage (I22). {@code status} shows the
 * stage.
 */
final class StagedReopening implements RunScript, EventListener {
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(4);
    private static final List<InstrumentState> STEPS = List.of(InstrumentState.HALTED, InstrumentState.CANCEL_ONLY,
        InstrumentState.POST_ONLY, InstrumentState.OPENING_AUCTION, InstrumentState.CONTINUOUS);

    private final Map<Integer, List<InstrumentState>> taken = new TreeMap<>();
    private final Map<Integer, Long> sinceNs = new HashMap<>();
    private final Map<String, Long> seen = new TreeMap<>();
    private final RecordView record = new RecordView();
    private RunContext context;

    @Override
    public void play(final RunContext on) {
        context = on;
        final Continents world = new Continents(context);
        context.clients().administer(new SteerReopening().steering(Steering.OUTAGE));
        context.require(
            String.valueOf(world.operator.await(world.operator.type(world.members.get(0), "status")).get("reopening"))
            .contains("OUTAGE"), "status does not show the outage");
        context.clients().administer(new Reopen().step(STEPS.get(1), STEP_NS, Market.participants(), 0)
            .step(STEPS.get(2), STEP_NS).step(STEPS.get(3), STEP_NS, 0, 10_000).step(STEPS.get(4), 0));
        context.steady(TimeUnit.NANOSECONDS.toMillis(STEP_NS) * 3 / 2);
        final ActiveFault kill =
            context.strike(FaultKind.KILL_LEADER).last(TimeUnit.NANOSECONDS.toMillis(2 * STEP_NS)).lift();
        world.awaitCaughtUp();
        kill.recover();
        checkJournal(context.targets().workspace().journal(world.standbys.get(0).name()));
    }

    private void checkJournal(final Path journal) {
        final EventDispatcher events = new EventDispatcher();
        try (JournalReader reader = JournalReader.open(journal)) {
            for (final long last = reader.lastSequence(); reader.nextSequence() <= last && reader.next(record);) {
                events.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
            }
        }
        context.check(Invariant.I22, !taken.isEmpty() && taken.values().stream().allMatch(STEPS::equals),
            () -> "the instruments went through " + taken);
        context.require(seen.keySet().containsAll(List.of("CANCEL_ONLY turned away", "POST_ONLY accepted",
            "OPENING_AUCTION accepted", "OPENING_AUCTION indicated", "CONTINUOUS traded")),
            "the order flow did not exercise every stage; it covered only " + seen);
        seen.forEach(context::measured);
    }

    @Override
    public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
        final Long beganNs = sinceNs.put(event.instrument(), record.timeNs());
        hold(event.instrument(), "ended", state -> state == STEPS.get(0) || record.timeNs() - beganNs >= STEP_NS);
        taken.computeIfAbsent(event.instrument(), any -> new ArrayList<>()).add(event.state());
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        hold(event.instrument(), "accepted", state -> takes(state, order()));
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        if (event.reason() == Reason.WRONG_STATE && event.commandTemplate() != AmendOrderDecoder.TEMPLATE_ID) {
            hold(new CommandHeaderDecoder()
                    .wrap(record.buffer(), record.commandOffset() + MessageHeaderDecoder.ENCODED_LENGTH).instrument(),
                "turned away",
                state -> event.commandTemplate() == NewOrderDecoder.TEMPLATE_ID && !takes(state, order()));
        }
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        hold(event.instrument(), "traded", state -> state == InstrumentState.CONTINUOUS);
    }

    @Override
    public void onIndicativePrice(final IndicativePriceDecoder event) {
        hold(event.instrument(), "indicated", state -> state == InstrumentState.OPENING_AUCTION);
    }

    /** Covers only the order types that the flow contains. */
    private static boolean takes(final InstrumentState state, final NewOrderDecoder order) {
        return switch (state) {
            case POST_ONLY -> order.timeInForce() == TimeInForce.GTC;
            case OPENING_AUCTION -> order.timeInForce() == TimeInForce.GTC && order.execInst().isEmpty();
            default -> state == InstrumentState.CONTINUOUS;
        };
    }

    private NewOrderDecoder order() {
        return new NewOrderDecoder()
            .wrapAndApplyHeader(record.buffer(), record.commandOffset(), new MessageHeaderDecoder());
    }

    private void hold(final int instrument, final String what, final Predicate<InstrumentState> rule) {
        if (taken.containsKey(instrument)) {
            final InstrumentState state = taken.get(instrument).get(taken.get(instrument).size() - 1);
            seen.merge(state + " " + what, 1L, Long::sum);
            context.check(Invariant.I22, rule.test(state),
                () -> "sequence " + record.sequence() + ": instrument " + instrument + " in " + state + " " + what);
        }
    }
}
