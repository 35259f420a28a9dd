package io.everbook.client;

import io.everbook.testkit.patch.Internals;
import io.everbook.testkit.patch.MethodPatch;
import io.everbook.testkit.patch.Patches;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Clients that leave out a step of their recovery, to show that the checks notice. The process must install
 * {@link #patches()} before it uses any client. Its other clients stay correct.
 */
public final class BrokenClients {
    /** The keys are the patched objects of the broken clients. */
    private static final Map<Object, Missing> MISSING = Collections.synchronizedMap(new WeakHashMap<>());

    private enum Missing {
        RESEND, FILL, FILL_AT_LOGON
    }

    private BrokenClients() {
    }

    /** {@return the changes to the client's classes} */
    public static Patches patches() {
        return new Patches(List.of(patch("PendingCommands", "sendAgainFrom", "resends"),
            patch("SessionLogon", "resendAfter", "resendAfter"), patch("SessionAgent", "replayFrom", "replayFrom"),
            patch("EventStream", "hasGap", "seesGap"), patch("EventStream", "followsGap", "seesGap")));
    }

    /**
     * Creates a client that forgets the commands that the log lacks, and reuses their numbers.
     *
     * @param config its settings.
     * @return the client.
     */
    public static ExchangeClient withoutResend(final ClientConfig config) {
        return without(Missing.RESEND, new ExchangeClient(config));
    }

    /**
     * Creates a client that skips missed events.
     *
     * @param config its settings.
     * @return the client.
     */
    public static ExchangeClient withoutFill(final ClientConfig config) {
        return without(Missing.FILL, new ExchangeClient(config));
    }

    /**
     * Creates a correct client that always repeats a decided command in doubt, because no replay comes first.
     *
     * @param config its settings.
     * @return the client.
     */
    public static ExchangeClient repeating(final ClientConfig config) {
        return without(Missing.FILL_AT_LOGON, new ExchangeClient(config.inDoubt(InDoubt.ASK_BY_RESEND)));
    }

    private static ExchangeClient without(final Missing step, final ExchangeClient client) {
        MISSING.put(client.agent(), step);
        List.of("pending", "logon", "events").forEach(part -> MISSING.put(Internals.field(client.agent(), part), step));
        return client;
    }

    static boolean resends(final boolean runs, final PendingCommands pending) {
        return MISSING.get(pending) != Missing.RESEND;
    }

    static boolean resendAfter(final boolean runs, final SessionLogon logon, final long lastDecided) {
        final Missing step = MISSING.get(logon);
        if (step == Missing.RESEND) {
            forgetAbove(pending(logon), lastDecided);
        } else if (step == Missing.FILL) {
            pending(logon).answeredUpTo(lastDecided);
        }
        return step != Missing.RESEND;
    }

    static long replayFrom(final long event, final SessionAgent agent) {
        final Missing step = MISSING.get(agent);
        return step == Missing.FILL || step == Missing.FILL_AT_LOGON ? 0 : event;
    }

    static boolean seesGap(final boolean isGap, final EventStream events) {
        return isGap && MISSING.get(events) != Missing.FILL;
    }

    private static void forgetAbove(final PendingCommands pending, final long number) {
        final long lastKept = Math.min(pending.last(), number);
        pending.start(pending.first());
        for (long each = pending.first(); each <= lastKept; each++) {
            pending.submitted(pending.length(each), pending.submittedNs(each));
        }
    }

    private static PendingCommands pending(final SessionLogon logon) {
        return (PendingCommands) Internals.field(logon, "pending");
    }

    private static MethodPatch patch(final String type, final String method, final String hook) {
        return new MethodPatch("io.everbook.client." + type, method, BrokenClients.class, hook);
    }
}
