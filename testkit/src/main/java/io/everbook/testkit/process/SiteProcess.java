package io.everbook.testkit.process;

import io.everbook.cli.support.SystemCommand;
import io.everbook.embedded.StopPoint;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A site in a child process. It can be suspended at a stop point, killed, and restarted on the same files. */
public final class SiteProcess implements AutoCloseable {
    private static final long NOT_STOPPED = -1;
    private static final long STALL_MS = 10_000;
    private final String name;
    private final int member;
    private final Function<JavaCommand, List<String>> command;
    private final Path logs;
    private volatile SiteState state = SiteState.DOWN;
    private volatile long stoppedAt = NOT_STOPPED;
    private volatile long promisedGapMs;
    private volatile long stalledThreads;
    private JavaCommand java;
    private ChildProcess process;

    /**
     * Prepares the site without starting it.
     *
     * @param java the command line of the initial build.
     * @param command builds the site's command line for a given build.
     * @param logs directory of its output.
     */
    SiteProcess(final String name, final int member, final JavaCommand java,
        final Function<JavaCommand, List<String>> command, final Path logs) {
        this.java = java;
        this.name = name;
        this.member = member;
        this.command = command;
        this.logs = logs;
    }

    /**
     * Chooses the build of its next start.
     *
     * @param build the JVM command line.
     */
    public void runOn(final JavaCommand build) {
        java = build;
    }

    /** Starts the site on its existing files. */
    public void start() {
        start(List.of());
    }

    /**
     * Starts the site with a clock offset.
     *
     * @param clockOffsetMs the clock offset in milliseconds, which is positive for a fast clock.
     */
    public void start(final long clockOffsetMs) {
        start(List.of("--clock", Long.toString(clockOffsetMs)));
    }

    /** Starts the site on an empty directory and seeds it from a peer. */
    public void startFrom(final String peer) {
        start(List.of(ControlledSite.SEED_FROM, peer));
    }

    private void start(final List<String> options) {
        stoppedAt = NOT_STOPPED;
        state = SiteState.STARTING;
        final List<String> all = new ArrayList<>(command.apply(java));
        all.addAll(options);
        process = ChildProcess.start(name, all, logs, this::onLine);
    }

    public String name() {
        return name;
    }

    /** {@return the site's member id} */
    public int member() {
        return member;
    }

    /** {@return the state that the site last reported} */
    public SiteState state() {
        return state;
    }

    /** {@return whether the process is running} */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** The id of its process. */
    public long pid() {
        return process.pid();
    }

    /** Requests the site's state, which {@link #state()} returns once the response has arrived. */
    public void askState() {
        if (isAlive()) {
            process.writeLine(ControlledSite.STATUS);
        }
    }

    /**
     * Steps the machine's clock, as the site sees it.
     *
     * @param offsetMs the clock offset in milliseconds, which is positive for a fast clock.
     */
    public void clock(final long offsetMs) {
        process.writeLine(ControlledSite.CLOCK + " " + offsetMs);
    }

    /** Makes the site print a thread dump, to help diagnose a failure. */
    public void printThreads() {
        if (isAlive()) {
            SystemCommand.succeeds("kill", "-QUIT", Long.toString(pid()));
        }
    }

    /** Suspends matching when the site next reaches a stop point. */
    public void arm(final String point) {
        process.writeLine(ControlledSite.ARM + " " + point);
    }

    /**
     * Suspends matching when the site reaches a stop point at or after a sequence.
     *
     * @param sequence the lowest sequence at which to stop.
     */
    public void arm(final StopPoint point, final long sequence) {
        arm(point + " " + sequence);
    }

    /** Disarms the stop point, and lets the site continue if it has stopped there. */
    public void release() {
        process.writeLine(ControlledSite.RELEASE);
    }

    /**
     * Suspends threads until {@link #resume()}. The site must have been started with {@link ThreadStall#FLAG}.
     *
     * @param partOfName a text that the names of the threads contain.
     */
    public long stall(final String partOfName) {
        stalledThreads = -1;
        process.writeLine(ControlledSite.STALL + " " + partOfName);
        if (!Waiting.holds(() -> stalledThreads >= 0, STALL_MS)) {
            throw new RigException(name + " did not suspend its threads; see " + logs);
        }
        return stalledThreads;
    }

    /** Lets the suspended threads continue. */
    public void resume() {
        process.writeLine(ControlledSite.RESUME);
    }

    /** {@return whether the site is suspended at the armed stop point} */
    public boolean isStopped() {
        return stoppedAt != NOT_STOPPED;
    }

    /** The sequence at which it stopped. */
    public long stoppedAt() {
        return stoppedAt;
    }

    /**
     * Returns the failover time that the site last reported for its current timeouts.
     *
     * @return milliseconds, or 0 before the first report.
     */
    public long promisedGapMs() {
        return promisedGapMs;
    }

    /** Kills the process without waiting for it to exit. */
    public void killNow() {
        process.killNow();
    }

    /** Kills the process if it is running, and waits for it to exit. */
    public void kill() {
        if (process != null) {
            process.kill();
            state = SiteState.DOWN;
        }
    }

    /** Shuts the site down cleanly. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
            state = SiteState.DOWN;
        }
    }

    private void onLine(final String line) {
        if (line.startsWith(ControlledSite.STOPPED)) {
            stoppedAt = Long.parseLong(SiteState.fields(line).get("sequence"));
        } else if (line.equals(ControlledSite.RELEASED)) {
            stoppedAt = NOT_STOPPED;
        } else if (line.startsWith(ControlledSite.STALLED)) {
            stalledThreads = Long.parseLong(SiteState.fields(line).get("threads"));
        } else {
            state = state.after(line);
            promisedGapMs = SiteState.number(SiteState.fields(line), ControlledSite.GAP_MS, promisedGapMs);
        }
    }
}
