package io.everbook.jmh.pipeline;

import io.everbook.cli.support.ExitCode;

import java.util.concurrent.TimeUnit;

/**
 * Ends the process when an exchange stops responding. An exception could not do that: after a stage of exchange-core
 * has failed, both sending and shutting down wait for its ring buffer forever.
 */
final class Watchdog implements AutoCloseable {
    private static final long SILENCE_MS = TimeUnit.MINUTES.toMillis(2);

    private final Thread thread;

    Watchdog(final String exchange, final Responses responses) {
        thread = new Thread(() -> watch(exchange, responses), "watchdog");
        thread.setDaemon(true);
        thread.start();
    }

    private static void watch(final String exchange, final Responses responses) {
        long completed;
        do {
            completed = responses.completed();
            try {
                Thread.sleep(SILENCE_MS);
            } catch (final InterruptedException closed) {
                return;
            }
        } while (responses.completed() > completed);
        System.err.println("everbook: " + exchange + " stopped responding after " + completed + " commands");
        Thread.getAllStackTraces().forEach((other, frames) -> {
            System.err.println(other.getName());
            for (final StackTraceElement frame : frames) {
                System.err.println("    at " + frame);
            }
        });
        System.exit(ExitCode.NOT_ABLE);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
