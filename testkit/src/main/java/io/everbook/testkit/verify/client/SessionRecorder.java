package io.everbook.testkit.verify.client;

import io.everbook.client.Loss;
import io.everbook.protocol.Reason;
import io.everbook.testkit.verify.history.EntryKind;
import io.everbook.testkit.verify.history.HistoryWriter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Records what the clients of one session send and receive, and tracks the open commands. A command is open until it
 * has a response or is known never to have been sequenced. Used only by the client thread.
 */
final class SessionRecorder {
    private final int session;
    private final HistoryWriter history;
    private final ResponseListener onAnswer;
    private final Map<Integer, TreeMap<Long, Long>> openOfClient = new HashMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private int clients;
    private long crossedNs;
    private boolean hasCrossed;
    private int owner;
    private long lastAtLogon;
    private long lastAnswered;
    private long submitted;
    private long answered;
    private long neverSequenced;
    private long rejected;
    private long nextEvent = 1;
    private long unansweredAtLogons;
    private long lastSubmitted;
    private long watched;
    private CompletableFuture<Reason> outcome;

    SessionRecorder(final int session, final HistoryWriter history, final ResponseListener onAnswer) {
        this.session = session;
        this.history = history;
        this.onAnswer = onAnswer;
    }

    int session() {
        return session;
    }

    int opened(final boolean missesNothing) {
        clients++;
        history.write(EntryKind.OPENED, session, clients, System.nanoTime(), missesNothing ? 1 : 0, nextEvent);
        return clients;
    }

    void closed(final int client, final String state) {
        history.write(EntryKind.CLOSED, session, client, System.nanoTime(), "DIVERGED".equals(state) ? 1 : 0);
    }

    /**
     * Records a submitted command. It is now in doubt, unless it cannot be sequenced because another client of the
     * session has logged on or has already had a response for its number.
     */
    void submitted(final int client, final long nowNs, final long number, final long digest, final int template,
        final long tag) {
        submitted++;
        lastSubmitted = number;
        if (number <= lastAnswered || client != owner && owner != 0 && number > lastAtLogon) {
            neverSequenced++;
        } else {
            openOfClient.computeIfAbsent(client, id -> new TreeMap<>()).put(number, nowNs);
        }
        history.write(EntryKind.SUBMITTED, session, client, nowNs, number, digest, template, tag);
    }

    void newGeneration(final int client, final long lastSequence) {
        hasCrossed = true;
        history.write(EntryKind.GENERATION, session, client, System.nanoTime(), lastSequence);
    }

    void lost(final int client, final Loss loss) {
        losses.add(loss);
        nextEvent = Math.min(nextEvent, loss.firstEvent());
        history.write(EntryKind.LOST, session, client, System.nanoTime(), loss.lastSequence(), loss.firstCommand(),
            loss.lastCommand(), loss.firstEvent());
    }

    List<Loss> losses() {
        return losses;
    }

    /** Returns the time of the first response from the newest generation, or 0 in the first generation. */
    long crossedNs() {
        return crossedNs;
    }

    void probed(final int client, final long nowNs, final long number, final long digest, final int template) {
        history.write(EntryKind.PROBED, session, client, nowNs, number, digest, template);
    }

    void resent(final int client, final long number) {
        history.write(EntryKind.RESENT, session, client, System.nanoTime(), number);
    }

    void event(final int client, final long number, final long sequence, final int template, final long commandNumber,
        final long hash, final int answer) {
        final long nowNs = System.nanoTime();
        nextEvent = Math.max(nextEvent, number + 1);
        history.write(EntryKind.EVENT, session, client, nowNs, number, sequence, template, commandNumber, hash, answer);
        if (answer >= 0) {
            answered(commandNumber, answer, nowNs);
        }
    }

    void signal(final int client, final int template, final long sequence, final long hash, final long commandNumber,
        final long decided, final int result) {
        history.write(EntryKind.SIGNAL, session, client, System.nanoTime(), template, sequence, hash, commandNumber,
            decided, result);
    }

    /**
     * Records the response to a command.
     *
     * @param result 0 if accepted.
     * @param nowNs the time.
     */
    void answered(final long number, final int result, final long nowNs) {
        lastAnswered = Math.max(lastAnswered, number);
        crossedNs = hasCrossed ? nowNs : crossedNs;
        hasCrossed = false;
        if (outcome != null && number == watched) {
            outcome.complete(Reason.get((short) result));
        }
        openOfClient.values().stream().map(open -> open.remove(number)).filter(Objects::nonNull).findFirst()
            .ifPresent(sentNs -> {
                answered++;
                rejected += result == 0 ? 0 : 1;
                onAnswer.onAnswer(sentNs, nowNs);
            });
    }

    /**
     * Handles a logon. Later commands of other clients are not in the log, and never will be unless those clients log
     * on again.
     *
     * @param lastCommandNumber the number of the last decided command.
     */
    void loggedOn(final int client, final long lastCommandNumber) {
        owner = client;
        lastAtLogon = lastCommandNumber;
        openOfClient.forEach((id, open) -> {
            if (id != client) {
                final SortedMap<Long, Long> above = open.tailMap(lastCommandNumber, false);
                neverSequenced += above.size();
                above.clear();
            }
        });
    }

    /**
     * Records a logon to a new leader.
     *
     * @param unanswered the number of commands without a response at that time.
     */
    void inDoubtAtLogon(final long unanswered) {
        unansweredAtLogons += unanswered;
    }

    long unansweredAtLogons() {
        return unansweredAtLogons;
    }

    /**
     * The lowest open command.
     *
     * @param otherwise the value to return if no command is open.
     */
    long firstOpen(final long otherwise) {
        return openOfClient.values().stream().filter(open -> !open.isEmpty()).mapToLong(TreeMap::firstKey)
            .min().orElse(otherwise);
    }

    int open() {
        return openOfClient.values().stream().mapToInt(TreeMap::size).sum();
    }

    /**
     * Open commands sent before a time.
     *
     * @param timeNs a {@link System#nanoTime()} value.
     */
    long openSince(final long timeNs) {
        return openOfClient.values().stream().flatMap(open -> open.values().stream())
            .filter(sentNs -> sentNs - timeNs < 0).count();
    }

    /** Returns the future outcome of the last submitted command, and stops watching any earlier command. */
    CompletableFuture<Reason> watchLast() {
        watched = lastSubmitted;
        outcome = new CompletableFuture<>();
        return outcome;
    }

    long nextEvent() {
        return nextEvent;
    }

    long submitted() {
        return submitted;
    }

    long answered() {
        return answered;
    }

    long rejected() {
        return rejected;
    }

    long neverSequenced() {
        return neverSequenced;
    }

    /** Receives the response to each command. */
    @FunctionalInterface
    interface ResponseListener {
        /** Times of {@link System#nanoTime()}. */
        void onAnswer(long sentNs, long answeredNs);
    }
}
