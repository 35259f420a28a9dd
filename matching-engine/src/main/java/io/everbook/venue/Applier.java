package io.everbook.venue;

import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.RemoveInstrument;
import io.everbook.protocol.Reason;
import io.everbook.venue.VenueState.Session;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs one apply: sends the difference stage by stage, and compares again until none is left.
 *
 * <p>It sends each command at most once. Under dual control, two persons who apply the same file therefore send each
 * command exactly twice, in either order, and leave no proposal behind.
 */
final class Applier {
    /** The engine holds 256 proposals. The rest stays free for urgent commands. */
    static final int MAX_PROPOSALS = 200;

    private static final int MAX_BUSY_ROUNDS = 100;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Map<ByteBuffer, Reason> sent = new HashMap<>();
    private final VenueLink link;
    private final Supplier<Difference> comparison;
    private int executed;
    private int busyRounds;

    Applier(final VenueLink link, final Supplier<Difference> comparison) {
        this.link = link;
        this.comparison = comparison;
    }

    VenueResult run(final Difference first, final Duration approvalWait) {
        checkRoles(first);
        long progressNs = System.nanoTime();
        for (Difference difference = first; !difference.stages.isEmpty(); difference = comparison.get()) {
            final int sentBefore = sent.size();
            final int busyBefore = busyRounds;
            sendStages(difference);
            if (sent.size() > sentBefore) {
                progressNs = System.nanoTime();
            } else if (busyRounds == busyBefore && (Thread.currentThread().isInterrupted()
                || Duration.ofNanos(System.nanoTime() - progressNs).compareTo(approvalWait) >= 0)) {
                return new VenueResult(executed,
                    (int) difference.steps().filter(step -> sent.get(step.content()) == Reason.AWAITS_APPROVAL).count(),
                    (int) difference.steps().count());
            } else {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        return new VenueResult(executed, 0, 0);
    }

    private void checkRoles(final Difference difference) {
        difference.stages.forEach((stage, steps) -> {
            final Session sender = difference.target.live.sessions.get(link.session());
            if (sender == null || (sender.roles() & stage.roles) == 0) {
                throw new EverbookException(describe(difference, steps.get(0)) + " needs the role "
                    + String.join(" or ", Notation.words(stage.roles, Notation.ROLES)) + ", which session "
                    + link.session() + " does not have; nothing was changed");
            }
        });
    }

    /** Stops after the first stage that is not complete. */
    private void sendStages(final Difference difference) {
        for (final List<Step> stage : difference.stages.values()) {
            final List<Step> batch = stage.stream()
                .limit(difference.needsApproval(stage.get(0)) ? MAX_PROPOSALS : stage.size())
                .filter(step -> isUnsent(difference, step)).toList();
            if (batch.isEmpty() || send(batch) < stage.size()) {
                return;
            }
        }
    }

    /** A rejection counts only if the command is still needed: the second person may have sent it first. */
    private boolean isUnsent(final Difference difference, final Step step) {
        final Reason outcome = sent.get(step.content());
        if (outcome == null || outcome == Reason.AWAITS_APPROVAL) {
            return outcome == null;
        }
        throw new EverbookException(describe(difference, step) + explain(outcome, difference.needsApproval(step))
            + advice(difference, step, outcome)
            + "; " + executed + " commands were executed, and the next apply continues from there");
    }

    private int send(final List<Step> batch) {
        final List<Reason> outcomes = link.send(batch.stream().<Command<?>>map(Step::command).toList());
        if (outcomes.contains(Reason.BUSY)) {
            busyRounds++;
        }
        for (int i = 0; i < batch.size(); i++) {
            if (outcomes.get(i) != Reason.BUSY || busyRounds > MAX_BUSY_ROUNDS) {
                sent.put(batch.get(i).content(), outcomes.get(i));
            }
        }
        final int accepted = Collections.frequency(outcomes, Reason.NONE);
        executed += accepted;
        return accepted;
    }

    private static String describe(final Difference difference, final Step step) {
        return difference.target.declared.get(step.subject()).place() + ": "
            + difference.target.wanted.title(step.subject()) + ": " + step.command().getClass().getSimpleName();
    }

    private static String advice(final Difference difference, final Step step, final Reason outcome) {
        final Subject subject = step.subject();
        if (subject.kind() == Subject.Kind.EXTENSION) {
            return " (every site must be running with that name in engine.extensions)";
        }
        if (outcome == Reason.EXTENSION_FAILED) {
            return " (see 'everbook extension activate')";
        }
        return step.command() instanceof RemoveInstrument && difference.target.live.sections.containsKey(subject.id())
            ? " (its extension must first settle all positions)" : "";
    }

    private static String explain(final Reason outcome, final boolean needsApproval) {
        if (outcome == Reason.NONE) {
            return " was executed, but somebody else has changed the entry since";
        }
        return " was rejected with " + outcome + switch (needsApproval ? outcome : Reason.NONE) {
            case TOO_MANY -> ", because 256 commands await approval (each expires after an hour)";
            case NOT_AUTHORISED -> ", because dual control needs a personal key";
            default -> "";
        };
    }
}
