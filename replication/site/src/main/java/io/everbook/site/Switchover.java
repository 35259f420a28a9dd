package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.Header;
import io.everbook.api.EverbookException;
import io.everbook.protocol.LeaderMovingDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.inquiry.StatusInquiry;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.MoveRefusal;
import io.everbook.site.state.Roster;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Performs a switchover: a planned transfer of the leadership to another member. It queries the sites, refuses if the
 * target could not take over at once, sends the leader a request authenticated with the cluster secret, and waits for
 * the result. The methods block. Not thread safe.
 */
public final class Switchover implements AutoCloseable {
    private static final int RESPONSE_STREAM = 24;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** How long a member may stay silent after the leader has responded. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    /** The timeout of each step. It is long, because a switchover is often needed on an overloaded host. */
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CLIENTS_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Map<Integer, PeerStatus> answers = new HashMap<>();
    private final SiteConfig config;
    private final Aeron aeron;
    private final StatusInquiry inquiry;
    private final SystemSession session;
    private long queryCorrelationId;
    private long nextAskNs;
    private long holdNs;
    private long newLeaderNs;

    /**
     * Connects to a media driver.
     *
     * @param config the configuration of any site, which supplies the members and the cluster secret.
     * @param ownHost this machine's IP address, as the sites can reach it; null for that of the configured site.
     * @param aeronDirectory the directory of a running media driver.
     */
    public Switchover(final SiteConfig config, final String ownHost, final String aeronDirectory) {
        this.config = config;
        final String host = ownHost == null ? config.host() : ownHost;
        aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(aeronDirectory)
            .useConductorAgentInvoker(true)
            .errorHandler(error -> { }));
        inquiry = new StatusInquiry(aeron, host, RESPONSE_STREAM, config.sites(), this::onStatus)
            .showing(config.clusterSecret()::forRequest);
        session = new SystemSession(
            config, new Roster(config.sites(), List.of(), config.member()), aeron, host, new Watch());
        nextAskNs = System.nanoTime();
    }

    /**
     * The result of a switchover.
     *
     * @param from the name of the previous leader.
     * @param to the name of the new leader.
     * @param moved whether the new leader is the requested target.
     * @param gapMs the time from the request that clients pause until the new leader let them resume, in milliseconds.
     * @param epoch the new leader's epoch.
     */
    public record Moved(String from, String to, boolean moved, double gapMs, long epoch) {
    }

    /**
     * Queries the sites. It waits up to 10 s for a leader, and then up to 3 s for the other members.
     *
     * @return the statuses by site id, without the sites that did not respond.
     */
    public Map<Integer, PeerStatus> states() {
        answers.clear();
        queryCorrelationId = aeron.nextCorrelationId();
        if (pollUntil(() -> answers.values().stream().anyMatch(PeerStatus::leads), STEP_NS)) {
            pollUntil(() -> members().stream().allMatch(member -> answers.containsKey(member.id())), SILENCE_NS);
        }
        return Map.copyOf(answers);
    }

    /**
     * Transfers the leadership and waits for the new leader.
     *
     * @param target the name of the new leader, or null for the member listed after the current leader.
     * @return the result.
     * @throws EverbookException if the switchover is refused, or no new leader is seen in time.
     */
    public Moved move(final String target) {
        return move(target,
            member -> session.move(1 + new Random().nextInt(Integer.MAX_VALUE), member, LeaderMoves.ASKED));
    }

    /**
     * Transfers the leadership with a command that the caller sends under a person's key.
     *
     * @param target the name of the new leader, or null for the member listed after the current leader.
     * @param sender sends a {@link io.everbook.api.MoveLeader} for a member, and throws unless that is accepted.
     * @return the result.
     * @throws EverbookException if the switchover is refused, or no new leader is seen in time.
     */
    public Moved move(final String target, final IntConsumer sender) {
        final PeerStatus leader = states().values().stream().filter(PeerStatus::leads)
            .max((a, b) -> Long.compare(a.epoch(), b.epoch()))
            .orElseThrow(() -> new EverbookException("no site reports that it is the leader"));
        final int targetId = idOf(target, leader.member());
        pollUntil(() -> answers.containsKey(targetId), STEP_NS - SILENCE_NS);
        final PeerStatus next = fit(answers.get(targetId), target, leader);
        if (!pollUntil(() -> session.poll(System.nanoTime(), true), STEP_NS)) {
            throw new EverbookException("the leader, " + leader.name() + ", did not accept a session");
        }
        holdNs = 0;
        newLeaderNs = 0;
        sender.accept(next.member());
        return await(leader, next);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(session, inquiry, aeron);
    }

    /** A late response to an earlier query says nothing about the site's present state. */
    private void onStatus(final PeerStatus status) {
        if (status.correlationId() > queryCorrelationId) {
            answers.put(status.member(), status);
        }
    }

    private Moved await(final PeerStatus leader, final PeerStatus next) {
        if (!awaitNewLeader(leader, next) || !pollUntil(() -> leaderAfter(leader.epoch()) != null, STEP_NS)) {
            throw new EverbookException("the leader, " + leader.name() + ", did not complete the switchover; see its"
                + " log for the reason");
        }
        final PeerStatus now = leaderAfter(leader.epoch());
        return new Moved(leader.name(), now.name(), now.member() == next.member(),
            TimeUnit.NANOSECONDS.toMicros(newLeaderNs - holdNs) / 1e3, now.epoch());
    }

    /** Once clients are paused, it sends no status queries until they have had time to reconnect. */
    private boolean awaitNewLeader(final PeerStatus leader, final PeerStatus next) {
        final Supplier<MoveRefusal> refusal =
            () -> MoveRefusal.between(leader, answers.get(leader.member()), next.member());
        if (!pollUntil(() -> holdNs != 0 || newLeaderNs != 0 || refusal.get() != null, STEP_NS)) {
            return false;
        }
        if (holdNs == 0 && newLeaderNs == 0) {
            final String notReady = refusal.get() == MoveRefusal.NOT_READY ? answers.get(next.member()).notReady() : "";
            throw new EverbookException("the leader, " + leader.name() + ", refused to hand over to " + next.name()
                + ": " + refusal.get().text() + (notReady.isEmpty() ? "" : ": " + notReady));
        }
        nextAskNs = System.nanoTime() + STEP_NS;
        final boolean isNotified = pollUntil(() -> newLeaderNs != 0, STEP_NS);
        nextAskNs = System.nanoTime() + CLIENTS_FIRST_NS;
        return isNotified;
    }

    private PeerStatus leaderAfter(final long epoch) {
        return answers.values().stream().filter(status -> status.leads() && status.epoch() > epoch)
            .max((a, b) -> Long.compare(a.epoch(), b.epoch())).orElse(null);
    }

    /** The members of the newest generation that any site has reported. */
    private List<SiteMember> members() {
        return answers.values().stream().max(Comparator.comparingInt(PeerStatus::generation))
            .map(newest -> newest.members(config)).orElse(config.members());
    }

    private int idOf(final String target, final int leader) {
        for (int i = 0; i < members().size(); i++) {
            final SiteMember member = members().get(i);
            if (target == null && member.id() == leader) {
                return members().get((i + 1) % members().size()).id();
            }
            if (member.name().equals(target)) {
                return member.id();
            }
        }
        throw new EverbookException("there is no site " + target + " among the members");
    }

    private static PeerStatus fit(final PeerStatus target, final String name, final PeerStatus leader) {
        if (target == null) {
            throw new EverbookException((name == null ? "the next site" : name) + " does not respond");
        }
        if (target.member() == leader.member()) {
            throw new EverbookException(target.name() + " is already the leader");
        }
        if (!target.notReady().isEmpty()) {
            throw new EverbookException(target.name() + " is not ready: " + target.notReady());
        }
        return target;
    }

    private boolean pollUntil(final Condition condition, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!condition.holds()) {
            final long nowNs = System.nanoTime();
            if (nowNs - deadlineNs > 0) {
                return false;
            }
            poll(nowNs);
        }
        return true;
    }

    private void poll(final long nowNs) {
        aeron.conductorAgentInvoker().invoke();
        inquiry.poll();
        session.poll(nowNs, true);
        if (nowNs - nextAskNs >= 0) {
            nextAskNs = nowNs + ASK_NS;
            config.sites().forEach(member -> inquiry.ask(member.id()));
        }
        LockSupport.parkNanos(POLL_NS);
    }

    @FunctionalInterface
    private interface Condition {
        boolean holds();
    }

    private final class Watch implements EgressListener {
        private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();

        @Override
        public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
            if (messageHeader.wrap(buffer, offset).templateId() == LeaderMovingDecoder.TEMPLATE_ID) {
                holdNs = System.nanoTime();
            }
        }

        @Override
        public void onSessionEvent(
            final long correlationId,
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final EventCode code,
            final String detail) {
            if (code == EventCode.OK && holdNs != 0) {
                newLeaderNs = System.nanoTime();
            }
        }

        @Override
        public void onNewLeader(
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final String ingressEndpoints) {
            newLeaderNs = System.nanoTime();
        }
    }
}
