package io.everbook.standby;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientObserver;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.engine.Genesis;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.SiteConfig;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Defines a participant, two sessions and an instrument on a drill's copy, and has the sessions trade one lot. */
final class TestTrade implements EventListener, ClientObserver {
    /** The id of everything that the test defines, except the second session. */
    static final int ID = Integer.MAX_VALUE - 1;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private final SiteConfig copy;
    private final String secret;
    private String lastState = "";
    private Reason outcome;
    private boolean hasTraded;

    TestTrade(final SiteConfig copy, final String secret) {
        this.copy = copy;
        this.secret = secret;
    }

    /** Returns why there was no trade, for example because of dual control, or an empty string after a trade. */
    String run(final int operatorsSession, final String operatorsSecret) {
        return send(Genesis.OPERATOR_PARTICIPANT, operatorsSession, operatorsSecret, List.of(
                new DefineParticipant().participant(ID),
                new DefineSession().newSession(ID).participant(ID),
                new DefineSession().newSession(ID - 1).participant(ID),
                new DefineInstrument().instrument(ID).priceRange(1, 1).quantityRange(1, 1)))
            .or(() -> send(ID, ID, secret, List.of(order(Side.BUY))))
            .or(() -> send(ID, ID - 1, secret, List.of(order(Side.SELL), new MassCancel().instrument(ID))))
            .orElseGet(() -> hasTraded ? "" : "both orders were accepted but did not match");
    }

    private static NewOrder order(final Side side) {
        return new NewOrder().instrument(ID).clientOrderId(0, 1).side(side).limit(1).quantity(1);
    }

    /** Stops at the first rejected command. */
    private Optional<String> send(
        final int participant, final int session, final String key, final List<Command<?>> commands) {
        try (ExchangeClient client = new ExchangeClient(new ClientConfig().members(copy.self().render())
            .partition(copy.engine().partition()).participant(participant).session(session).secret(key)
            .resumeFromEvent(ClientConfig.NEW_EVENTS).listener(this).observer(this)
            .aeronDirectory(copy.aeronDirectory()))) {
            for (final Command<?> command : commands) {
                await(client, () -> client.submit(command) > 0);
                await(client, () -> client.unanswered() == 0);
                if (outcome != Reason.NONE) {
                    return Optional.of(command.getClass().getSimpleName() + " was rejected " + outcome);
                }
            }
            return Optional.empty();
        }
    }

    private void await(final ExchangeClient client, final BooleanSupplier condition) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        for (final long startNs = System.nanoTime(); !condition.getAsBoolean(); idle.idle(client.poll())) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new EverbookException("the copy is the leader but does not respond to session " + client.session()
                    + ": " + lastState + ". If auth.1 is revoked, a drill needs a key of the operator");
            }
        }
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        outcome = reason;
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        hasTraded |= event.instrument() == ID;
    }

    @Override
    public void onState(final ClientState from, final ClientState to, final String reason) {
        lastState = to == ClientState.CONNECTING ? lastState : reason;
    }
}
