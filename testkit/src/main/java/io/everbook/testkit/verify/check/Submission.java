package io.everbook.testkit.verify.check;

/** A submitted command and the response that its session received. Times come from {@link System#nanoTime()}. */
final class Submission {
    final int session;
    final long number;
    final int client;
    final long digest;
    final long tag;
    final long sentNs;
    final Submission earlier;
    boolean resent;
    boolean alreadyDecided;
    boolean neverSequenced;
    boolean answered;
    long answeredNs;
    long sequence;
    int result;

    /**
     * Records a submission.
     *
     * @param client the client that submitted it.
     * @param tag the tag of a new order, else 0.
     * @param sentNs the time of submission.
     * @param earlier submission under the same number; null if there is none.
     */
    Submission(final int session, final long number, final int client, final long digest, final long tag,
        final long sentNs, final Submission earlier) {
        this.session = session;
        this.number = number;
        this.client = client;
        this.digest = digest;
        this.tag = tag;
        this.sentNs = sentNs;
        this.earlier = earlier;
    }

    /** Returns whether this or an earlier submission with the same number has the given content. */
    boolean isOrWas(final long other) {
        return digest == other || earlier != null && earlier.isOrWas(other);
    }

    /** {@return a client's submission with this number, or null if it made none} */
    Submission of(final int other) {
        if (client == other) {
            return this;
        }
        return earlier == null ? null : earlier.of(other);
    }

    @Override
    public String toString() {
        return "session " + session + " command " + number;
    }
}
