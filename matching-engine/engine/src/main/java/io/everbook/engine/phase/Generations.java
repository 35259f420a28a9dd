package io.everbook.engine.phase;

import io.everbook.api.Epoch;
import io.everbook.api.internal.Feature;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.money.MoneyCommands;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.GenerationHistory;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.SiteDecreeDecoder;

/**
 * Handles the commands that designate a standby and that pass the exchange from one generation of sites to the next.
 */
public final class Generations {
    private final GenerationStartedDecoder started = new GenerationStartedDecoder();
    private final SiteDecreeDecoder decree = new SiteDecreeDecoder();
    private final EngineState state;
    private final GenerationHistory history;
    private final ReopeningCommands reopening;
    private final MoneyCommands money;
    private final EventFrame frame;

    public Generations(
        final EngineState state, final ReopeningCommands reopening, final MoneyCommands money, final EventFrame frame) {
        this.money = money;
        this.frame = frame;
        this.state = state;
        this.history = state.succession();
        this.reopening = reopening;
    }

    /** Takes a GenerationStarted or a SiteDecree. */
    public void apply(final IncomingCommand command) {
        if (command.templateId() == SiteDecreeDecoder.TEMPLATE_ID) {
            decree(command);
        } else {
            started(command);
        }
    }

    /** Starts a generation. Earlier logic versions have no reopening plans, and therefore do not enter an outage. */
    private void started(final IncomingCommand command) {
        started.wrap(command.buffer(), command.bodyOffset(), GenerationStartedDecoder.BLOCK_LENGTH, command.version());
        if (started.generation() > generation() && started.generation() <= Epoch.GENERATION_MAX) {
            history.end(generation(), state.sequence() - 1, state.sessions(), frame::forEachNumberedEvent);
            endRight(started.planned() == 1);
            state.raiseEpoch(Epoch.of(started.generation(), 0));
            state.siteVersions().clear();
            state.access().recovery().clear();
            if (started.planned() != 1) {
                money.onPromotion();
            }
            if (started.outage() == 1 && state.has(Feature.VENUE_RULES)) {
                reopening.outage();
            } else if (started.planned() != 1 && state.extensions().count() > 0) {
                reopening.outageOfExtensions();
            }
        }
    }

    /** Applies a control command from a site of this generation. An override is only recorded. */
    private void decree(final IncomingCommand command) {
        decree.wrap(command.buffer(), command.bodyOffset(), SiteDecreeDecoder.BLOCK_LENGTH, command.version());
        if (decree.generation() == generation() && decree.target() >= 0 && decree.target() < Epoch.SITES) {
            switch (decree.kind()) {
                case NAME_HEIR ->
                    name(history.designatedStandby() == GenerationHistory.NO_SITE
                        || history.designatedStandby() == decree.site());
                case FORCE_HEIR -> name(true);
                case HAND_OVER -> planMigration(Epoch.generationAfter(generation(), decree.target()));
                case OUTAGE -> reopening.outage();
                default -> { }
            }
        }
    }

    /** A late or repeated control command finds that the promotion right was assigned again meanwhile. */
    private void name(final boolean may) {
        if (may && decree.namedAt() == history.namedAt()) {
            history.name(decree.target(), state.sequence());
        }
    }

    private void planMigration(final int next) {
        if (next <= Epoch.GENERATION_MAX && (decree.members() >>> decree.target() & 1) != 0) {
            history.planMigration(next, decree.members());
            endRight(true);
        }
    }

    /**
     * The holder may miss a planned migration and still be promoted. From logic version 7 it therefore keeps the right,
     * so that the safe mark continues to wait for it (SAF-4).
     */
    private void endRight(final boolean isPlanned) {
        if (!isPlanned || !state.has(Feature.SAFE_MARK)) {
            history.name(GenerationHistory.NO_SITE, 0);
        }
    }

    private int generation() {
        return Epoch.generation(state.epoch());
    }
}
