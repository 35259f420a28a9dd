package io.everbook.client;

/**
 * The timeouts and intervals of an {@link ExchangeClient}. All values are in nanoseconds and must be above 0. This
 * class is not thread safe.
 *
 * <p>The defaults suit sites that elect a new leader in well under a second. The media driver's timeouts are configured
 * separately. Its {@code publicationConnectionTimeoutNs} (5 s) and {@code imageLivenessTimeoutNs} (10 s) delay the
 * detection of a dead leader only if no new leader announces itself.
 */
public final class ClientTimeouts {
    private static final long MILLIS = 1_000_000L;

    private long connectTimeoutNs = 1_000 * MILLIS;
    private long newLeaderTimeoutNs = 2_000 * MILLIS;
    private long logonTimeoutNs = 100 * MILLIS;
    private long answerTimeoutNs = 250 * MILLIS;
    private long outcomeTimeoutNs = 10_000 * MILLIS;
    private long testIntervalNs = 1_000 * MILLIS;
    private long silenceTimeoutNs = 2_000 * MILLIS;
    private long replayTimeoutNs = 200 * MILLIS;
    private long keepAliveIntervalNs = 500 * MILLIS;
    private long minBackoffNs = 10 * MILLIS;
    private long maxBackoffNs = 500 * MILLIS;

    /** Creates timeouts with default values. */
    public ClientTimeouts() {
    }

    /**
     * Sets the timeout for one attempt to find and connect to the leader. It grows if a site is distant or responds
     * late. It also limits the wait for the channel to a new leader. The default is 1 s.
     *
     * @param connectTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts connectTimeoutNs(final long connectTimeoutNs) {
        this.connectTimeoutNs = connectTimeoutNs;
        return this;
    }

    long connectTimeoutNs() {
        return connectTimeoutNs;
    }

    /**
     * Sets how long a connection waits for a new leader before the client reconnects. The default is 2 s. The wait
     * restarts when a site reports that an elected leader is still starting its term.
     *
     * @param newLeaderTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts newLeaderTimeoutNs(final long newLeaderTimeoutNs) {
        this.newLeaderTimeoutNs = newLeaderTimeoutNs;
        return this;
    }

    long newLeaderTimeoutNs() {
        return newLeaderTimeoutNs;
    }

    /**
     * Sets how long the client waits for a logon response before it resends the logon. The wait doubles with each
     * attempt, up to eight times this value. The default is 100 ms.
     *
     * @param logonTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts logonTimeoutNs(final long logonTimeoutNs) {
        this.logonTimeoutNs = logonTimeoutNs;
        return this;
    }

    long logonTimeoutNs() {
        return logonTimeoutNs;
    }

    /**
     * Sets how long the oldest command may be without a response before the client sends a test request, which returns
     * the session's last command and event numbers. The default is 250 ms.
     *
     * @param answerTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts answerTimeoutNs(final long answerTimeoutNs) {
        this.answerTimeoutNs = answerTimeoutNs;
        return this;
    }

    long answerTimeoutNs() {
        return answerTimeoutNs;
    }

    /**
     * Sets how long a command may be without a response before it is reported as in doubt to
     * {@link ClientObserver#onOverdue(long, long)}. This is also the timeout of outcome queries. The default is 10 s.
     *
     * @param outcomeTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts outcomeTimeoutNs(final long outcomeTimeoutNs) {
        this.outcomeTimeoutNs = outcomeTimeoutNs;
        return this;
    }

    long outcomeTimeoutNs() {
        return outcomeTimeoutNs;
    }

    /**
     * Sets how long the client may receive nothing before it sends a test request. The interval limits the time to
     * detect that the most recent event was missed. Each test request adds a record to the journal. The default is 1 s.
     *
     * @param testIntervalNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts testIntervalNs(final long testIntervalNs) {
        this.testIntervalNs = testIntervalNs;
        return this;
    }

    long testIntervalNs() {
        return testIntervalNs;
    }

    /**
     * Sets how long the client may receive nothing after a logon or a test request before it abandons the connection.
     * The default is 2 s.
     *
     * @param silenceTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts silenceTimeoutNs(final long silenceTimeoutNs) {
        this.silenceTimeoutNs = silenceTimeoutNs;
        return this;
    }

    long silenceTimeoutNs() {
        return silenceTimeoutNs;
    }

    /**
     * Sets how long a replay may make no progress before the client tries another site. The timeout doubles each time
     * that all sites have timed out, up to sixteen times this value. The default is 200 ms.
     *
     * @param replayTimeoutNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts replayTimeoutNs(final long replayTimeoutNs) {
        this.replayTimeoutNs = replayTimeoutNs;
        return this;
    }

    long replayTimeoutNs() {
        return replayTimeoutNs;
    }

    /**
     * Sets the interval between keep-alive messages. It must be shorter than the sites' session timeout. The default is
     * 500 ms.
     *
     * @param keepAliveIntervalNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts keepAliveIntervalNs(final long keepAliveIntervalNs) {
        this.keepAliveIntervalNs = keepAliveIntervalNs;
        return this;
    }

    long keepAliveIntervalNs() {
        return keepAliveIntervalNs;
    }

    /**
     * Sets the delay after the first failed attempt. The delay doubles after each further failure. The default is 10
     * ms.
     *
     * @param minBackoffNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts minBackoffNs(final long minBackoffNs) {
        this.minBackoffNs = minBackoffNs;
        return this;
    }

    long minBackoffNs() {
        return minBackoffNs;
    }

    /**
     * Sets the maximum delay between attempts. The default is 500 ms.
     *
     * @param maxBackoffNs the duration in nanoseconds.
     * @return this.
     */
    public ClientTimeouts maxBackoffNs(final long maxBackoffNs) {
        this.maxBackoffNs = maxBackoffNs;
        return this;
    }

    long maxBackoffNs() {
        return maxBackoffNs;
    }

    void check() {
        ClientConfig.check(minBackoffNs > 0 && maxBackoffNs >= minBackoffNs,
            "minBackoffNs must be above 0 and at most maxBackoffNs (" + maxBackoffNs + "), but is " + minBackoffNs);
        ClientConfig.check(connectTimeoutNs > 0 && newLeaderTimeoutNs > 0 && logonTimeoutNs > 0 && answerTimeoutNs > 0,
            "connectTimeoutNs, newLeaderTimeoutNs, logonTimeoutNs and answerTimeoutNs must be above 0");
        ClientConfig.check(outcomeTimeoutNs > 0, "outcomeTimeoutNs must be above 0, but is " + outcomeTimeoutNs);
        ClientConfig.check(
            testIntervalNs > 0 && silenceTimeoutNs > 0 && replayTimeoutNs > 0 && keepAliveIntervalNs > 0,
            "testIntervalNs, silenceTimeoutNs, replayTimeoutNs and keepAliveIntervalNs must be above 0");
    }
}
