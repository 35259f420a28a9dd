package io.everbook.gateway.upstream;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.Remark;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.internal.Feature;
import io.everbook.engine.session.Role;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.SessionOrderCache;
import org.agrona.collections.IntHashSet;

import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Submits the protocol servers' commands, and passes each command's decision to its callback. It is the exchange view's
 * last listener for decisions, so all other state already reflects the record. It runs on the gateway's thread.
 */
public final class RequestCorrelator implements ExchangeViewListener {
    private static final long TICKETS = 100_000_000_000_000_000L;
    private static final RequestCallback NO_OP = new RequestCallback() {
        @Override
        public void onDecided(final Decision decision) {
        }

        @Override
        public void onFailed(final String reason, final boolean isInDoubt) {
        }
    };

    private final Map<Long, Request> waiting = new LinkedHashMap<>();
    private final Deque<HeldDecision> held = new ArrayDeque<>();
    private final IntHashSet equipped = new IntHashSet();
    private final BiConsumer<Request, String> back = this::onReturned;
    private final ExchangeView exchange;
    private final ExchangeLink link;
    private final Lease lease;
    private long nextTicket = 1 + new SecureRandom().nextLong(TICKETS);
    private long decided;

    /** Creates a correlator for the exchange view that the link feeds. */
    public RequestCorrelator(final ExchangeView exchange, final ExchangeLink link) {
        this.exchange = exchange;
        this.link = link;
        lease = new Lease(link.remarks());
    }

    Lease lease() {
        return lease;
    }

    /** {@return why no command can be submitted now; null if one can} */
    public String notReady() {
        if (!link.isCaughtUp()) {
            return "the gateway has no leader, or is reading the journal";
        }
        return Feature.MEMOS.isIn(exchange.engine().logicVersion()) ? null
            : "gateways need logic version " + Feature.MEMOS.since() + ": run 'everbook upgrade commit'";
    }

    /** Submits a command for an existing session, and returns its ticket. */
    public long submit(
        final int session, final Command<?> command, final Memo memo, final BooleanSupplier isWanted,
        final RequestCallback callback) {
        if (equipped.add(session) && !exchange.view().session(session).keepsClientIds()
            && exchange.view().session(session).roles() != Role.ENROL) {
            submit(session, new SetClientIdWindow().orders(SessionOrderCache.KEPT));
        }
        final long ticket = nextTicket++;
        final Request request = new Request(ticket, session, command.memo(memo.add(Memo.TICKET, ticket).bytes()),
            () -> waiting.containsKey(ticket) && isWanted.getAsBoolean(), callback);
        waiting.put(ticket, request);
        link.send(request, back);
        return ticket;
    }

    /**
     * Submits a request without a ticket, which the caller may reuse after its outcome. Nothing is allocated for it,
     * and it is neither counted nor abandoned here. An earlier command of the session must have had a ticket.
     */
    public void submit(final Request request) {
        link.send(request, back);
    }

    /**
     * Sets a command's deadline from a time on the gateway's clock. Call it before each attempt to send.
     *
     * <p>If engine time is already past a deadline that the gateway's clock has not reached, one of the two is wrong.
     * The command is then valid until the engine time that was read last. It passes only if that time stands still,
     * which proves that the leader's clock is behind it too. Cancels and remarks add no risk, and pass in any case.
     */
    public void setDeadline(final Command<?> command, final long deadlineNs) {
        final long engineNs = exchange.timeNs();
        if (engineNs <= deadlineNs || TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) > deadlineNs) {
            command.validUntilNs(deadlineNs);
        } else {
            final boolean addsNoRisk =
                command instanceof CancelOrder || command instanceof MassCancel || command instanceof Remark;
            command.validUntilNs(addsNoRisk ? 0 : engineNs);
        }
    }

    /** Submits a command whose result is ignored. */
    public void submit(final int session, final Command<?> command) {
        submit(session, command, new Memo(), () -> true, NO_OP);
    }

    /** {@return the number of commands that have not been decided yet} */
    public int waiting() {
        return waiting.size();
    }

    /** {@return the number of commands decided so far} */
    public long decided() {
        return decided;
    }

    /** Abandons all pending commands and notifies their callbacks. */
    public void abandon(final String reason) {
        final List<Request> all = List.copyOf(waiting.values());
        waiting.clear();
        equipped.clear();
        all.forEach(request -> request.callback().onFailed(reason, true));
        while (!held.isEmpty()) {
            held.remove().abandon(reason);
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        for (int left = held.size(); left > 0; left--) {
            final HeldDecision entry = held.remove();
            entry.onDecision(decision);
            respondOrKeep(entry);
        }
        final CommandResult result = decision.result();
        final Request request = result == null ? null : waiting.get(result.memo().number(Memo.TICKET));
        if (request != null && request.session() == result.session()) {
            waiting.remove(request.ticket());
            link.decided(request);
            decided++;
            final HeldDecision entry = hold(request.callback(), decision);
            if (entry == null) {
                request.callback().onDecided(decision);
            } else {
                request.callback().onHeld();
                respondOrKeep(entry);
            }
        }
    }

    /** Returns null unless the decision waits for later records. */
    private HeldDecision hold(final RequestCallback callback, final Decision decision) {
        final HeldDecision cancel = HeldCancel.of(callback, decision, exchange);
        return cancel == null && callback.awaitsMatching() && exchange.isPaused(decision.result().instrument())
            && decision.executions().stream().anyMatch(Execution::isEntry)
            ? new PausedEntry(callback, decision) : cancel;
    }

    private void respondOrKeep(final HeldDecision entry) {
        if (entry.isFinished(exchange)) {
            entry.respond();
        } else {
            held.add(entry);
        }
    }

    private void onReturned(final Request request, final String reason) {
        if (request.ticket() == Request.NO_TICKET || waiting.remove(request.ticket()) != null) {
            equipped.remove(request.session());
            request.callback().onFailed(reason, false);
        }
    }
}
