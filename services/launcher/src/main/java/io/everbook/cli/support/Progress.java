package io.everbook.cli.support;

import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/**
 * Shows a progress bar on standard error if that is a terminal.
 *
 *
 * <p>The start script reports a terminal through the system property {@code everbook.terminal}.
 */
public final class Progress implements AutoCloseable {
    private static final int INTERVAL_MS = 250;
    private static final int WIDTH = 100;

    private final ProgressBar bar;

    private Progress(final ProgressBar bar) {
        this.bar = bar;
    }

    /**
     * Starts showing the progress of a task.
     *
     * @param task a short label.
     * @param total the number of steps.
     * @return the progress, which the caller must close.
     */
    public static Progress of(final String task, final long total) {
        return new Progress(Boolean.getBoolean("everbook.terminal") ? bar(task, total) : null);
    }

    /**
     * Shows nothing.
     *
     * @return the progress; the caller closes it.
     */
    static Progress none() {
        return new Progress(null);
    }

    /**
     * Updates the progress.
     *
     * @param step the current step, from 0 to the total.
     */
    public void at(final long step) {
        if (bar != null) {
            bar.stepTo(step);
        }
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }

    private static ProgressBar bar(final String task, final long total) {
        return new ProgressBarBuilder()
            .setTaskName(task)
            .setInitialMax(total)
            .setUpdateIntervalMillis(INTERVAL_MS)
            .setStyle(ProgressBarStyle.ASCII)
            .setConsumer(new ConsoleProgressBarConsumer(System.err, WIDTH))
            .build();
    }
}
