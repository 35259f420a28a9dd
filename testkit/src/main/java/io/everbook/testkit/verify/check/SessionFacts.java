package io.everbook.testkit.verify.check;

import io.everbook.api.CommandDigest;
import io.everbook.protocol.LostCommandEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Everything that the clients of one session sent and received, according to the history. */
final class SessionFacts {
    private final Long2ObjectHashMap<Submission> newest = new Long2ObjectHashMap<>();
    private final List<Submission> submissions = new ArrayList<>();
    private final LongHashSet probes = new LongHashSet();
    private final Int2ObjectHashMap<ClientFacts> clients = new Int2ObjectHashMap<>();
    private final LongArrayList seenHashes = new LongArrayList();
    private final int session;
    private final Tally tally;
    private final LongArrayList logonTimes = new LongArrayList();
    private final LongArrayList lastAtLogons = new LongArrayList();
    private boolean missesNothing;
    private int owner;
    private long lastAtLogon;

    private static final class ClientFacts {
        private final boolean missesNothing;
        private long nextEvent;

        private ClientFacts(final boolean missesNothing, final long nextEvent) {
            this.missesNothing = missesNothing;
            this.nextEvent = nextEvent;
        }
    }

    SessionFacts(final int session, final Tally tally) {
        this.session = session;
        this.tally = tally;
    }

    int session() {
        return session;
    }

    List<Submission> submissions() {
        return submissions;
    }

    /** Whether its clients promise to miss no event. */
    boolean missesNothing() {
        return missesNothing;
    }

    /** Returns the highest event number received. */
    long lastSeen() {
        return seenHashes.size();
    }

    /** Returns the hash of a received event, or 0 if it was not received. */
    long seenHash(final long eventNumber) {
        return eventNumber < 1 || eventNumber > seenHashes.size() ? 0 : seenHashes.getLong((int) eventNumber - 1);
    }

    /** Whether a client sent this command under this number. */
    boolean sent(final long number, final long digest) {
        final Submission submission = newest.get(number);
        return submission != null && submission.isOrWas(digest) || probes.contains(digest * 31 + number);
    }

    void opened(final int client, final boolean exact, final long firstEvent) {
        missesNothing |= exact;
        clients.put(client, new ClientFacts(exact, firstEvent));
    }

    void submitted(
        final int client, final long number, final long digest, final long tag, final long timeNs) {
        final Submission before = newest.get(number);
        if (missesNothing && before != null && before.client == client && !before.answered && !before.neverSequenced) {
            tally.violated(Invariant.I7, before + " was abandoned without an outcome, and its number was reused");
        }
        final Submission submission = new Submission(session, number, client, digest, tag, timeNs, before);
        submission.neverSequenced = missesNothing
            && (isTaken(before, client) || owner != 0 && client != owner && number > lastAtLogon);
        newest.put(number, submission);
        submissions.add(submission);
    }

    /** Returns whether a number was decided for another client that logged on without this one noticing. */
    private static boolean isTaken(final Submission before, final int client) {
        return before != null && before.client != client && before.answered;
    }

    /** Handles a loss report. It must name no surviving command, and a placeholder takes each lost number. */
    void lost(final int client, final long lastSequence, final long first, final long last, final long firstEvent,
        final long timeNs) {
        final UnsafeBuffer standIn =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + LostCommandEncoder.BLOCK_LENGTH]);
        new LostCommandEncoder().wrapAndApplyHeader(standIn, 0, new MessageHeaderEncoder());
        submissions.removeIf(each -> each.number >= first && each.number <= last);
        for (long number = first; number <= last; number++) {
            final Submission lost = newest.remove(number);
            tally.check(Invariant.I1, lost != null && lost.answered && lost.sequence > lastSequence,
                () -> lost + " was reported as lost, but was not acknowledged above sequence " + lastSequence);
            submitted(client, number, CommandDigest.of(standIn, 0, standIn.capacity()), 0, timeNs);
        }
        clients.get(client).nextEvent = Math.min(clients.get(client).nextEvent, firstEvent);
        while (seenHashes.size() >= firstEvent) {
            seenHashes.popLong();
        }
    }

    void probed(final long number, final long digest) {
        probes.add(digest * 31 + number);
    }

    void resent(final long number) {
        final Submission submission = newest.get(number);
        if (submission != null) {
            submission.resent = true;
        }
    }

    /** A command was sent again, and had been decided before. */
    void alreadyDecided(final long number) {
        final Submission submission = newest.get(number);
        if (submission != null) {
            submission.alreadyDecided = true;
        }
    }

    /** Records a logon response and the last decided command that it reported. */
    void logonAnswered(final long lastCommandNumber, final long timeNs) {
        lastAtLogons.addLong(lastCommandNumber);
        logonTimes.addLong(timeNs);
    }

    /** Returns the commands without a response at a given time, and how each was resolved. */
    Stream<InDoubt> inDoubtAt(final long timeNs) {
        int logon = 0;
        while (logon < logonTimes.size() && logonTimes.getLong(logon) - timeNs <= 0) {
            logon++;
        }
        final long logonNs = logon == logonTimes.size() ? Long.MAX_VALUE : logonTimes.getLong(logon);
        final long last = logon == logonTimes.size() ? 0 : lastAtLogons.getLong(logon);
        return submissions.stream()
            .filter(each -> each.sentNs <= timeNs && (!each.answered || each.answeredNs > timeNs))
            .map(each -> InDoubt.of(each, logonNs, last));
    }

    /**
     * Handles a received event. A client that recovers gaps must receive each event once and in order. A raw connection
     * may receive a former leader's delayed events after those of the new leader, so it is checked only for equal bytes
     * under equal numbers.
     */
    void event(final int client, final long number, final long hash) {
        final ClientFacts facts = clients.get(client);
        if (facts.missesNothing && number != facts.nextEvent) {
            tally.violated(Invariant.I23, "session " + session + " client " + client + " received event " + number
                + "; expected " + facts.nextEvent);
        }
        facts.nextEvent = number + 1;
        note(number, hash);
    }

    private void note(final long number, final long hash) {
        while (seenHashes.size() < number) {
            seenHashes.addLong(0);
        }
        final long before = seenHashes.getLong((int) number - 1);
        if (before != 0 && before != hash) {
            tally.violated(Invariant.I23, "session " + session + " saw event " + number + " in two versions");
        }
        seenHashes.setLong((int) number - 1, hash);
    }

    /** Records a terminal response, or the notification of an earlier decision. */
    void answered(
        final int client, final long number, final long sequence, final int result, final long timeNs) {
        final Submission submission = inEarnest(client, number);
        if (submission == null) {
            tally.violated(Invariant.I3, "session " + session + " received a response to command " + number
                + ", which it never sent");
        } else if (!submission.answered) {
            submission.answered = true;
            submission.answeredNs = timeNs;
            submission.sequence = sequence;
            submission.result = result;
            othersNeverSequenced(number);
        } else if (submission.sequence != sequence || submission.result != result) {
            tally.violated(Invariant.I8, submission + " has two responses: " + submission.result + " at sequence "
                + submission.sequence + ", and " + result + " at " + sequence);
        }
    }

    /** Once a command is decided under a number, no other submission with that number can be sequenced. */
    private void othersNeverSequenced(final long number) {
        for (Submission other = newest.get(number); other != null; other = other.earlier) {
            other.neverSequenced |= missesNothing && !other.answered;
        }
    }

    /**
     * Finds the submission to which a response belongs: the client's own with that number, otherwise the newest that
     * can be decided, otherwise any.
     */
    private Submission inEarnest(final int client, final long number) {
        Submission submission = newest.get(number);
        final Submission own = submission == null ? null : submission.of(client);
        while (submission != null && submission.neverSequenced && submission.earlier != null) {
            submission = submission.earlier;
        }
        return own == null ? submission : own;
    }

    /**
     * Handles a logon that reported the last decided command. The client resends its own later commands. Those of other
     * clients are never sequenced unless these clients log on again.
     */
    void loggedOn(final int client, final long lastCommandNumber) {
        owner = client;
        lastAtLogon = lastCommandNumber;
        for (int i = submissions.size() - 1; i >= 0 && submissions.get(i).number > lastCommandNumber; i--) {
            final Submission submission = submissions.get(i);
            submission.neverSequenced = missesNothing && submission.client != client && !submission.answered;
        }
    }
}
