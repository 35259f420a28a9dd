package io.everbook.testkit.fault.network;

import io.everbook.testkit.process.RigException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Starts the relay process and exchanges command and response lines with it. Thread-safe. */
final class RelayProcess implements AutoCloseable {
    private static final long ANSWER_MS = 20_000;
    private static final long POLITE_MS = 2_000;
    private static final String GONE = "gone";
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final Process process;
    private final Writer input;

    private RelayProcess(final Process process) {
        this.process = process;
        this.input = process.outputWriter();
        final Thread listener = new Thread(this::listen, "relay-listener");
        listener.setDaemon(true);
        listener.start();
    }

    /**
     * Starts the relay and waits until it is ready.
     *
     * @param command line.
     */
    static RelayProcess start(final List<String> command) {
        try {
            final RelayProcess relay = new RelayProcess(
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
            relay.expectOk(relay.answer("its start"));
            return relay;
        } catch (final IOException e) {
            throw new RigException("cannot start the relay: " + String.join(" ", command), e);
        }
    }

    /**
     * Sends a command and waits until it has taken effect.
     *
     * @param order a {@link RelayControl} command.
     */
    synchronized void order(final String order) {
        expectOk(ask(order));
    }

    /**
     * Sends a query and waits for the response.
     *
     * @param question a {@link RelayControl} command.
     */
    synchronized String ask(final String question) {
        try {
            input.write(question + "\n");
            input.flush();
        } catch (final IOException e) {
            throw new RigException("the relay has exited, so the hosts cannot communicate", e);
        }
        return answer(question);
    }

    @Override
    public void close() {
        try {
            input.close();
            if (!process.waitFor(POLITE_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (final IOException e) {
            process.destroyForcibly();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
    }

    private String answer(final String question) {
        try {
            final String answer = answers.poll(ANSWER_MS, TimeUnit.MILLISECONDS);
            if (answer == null || answer.equals(GONE)) {
                throw new RigException("the relay " + (answer == null ? "did not respond to " : "exited during ")
                    + question);
            }
            return answer;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RigException("interrupted while waiting for the relay", e);
        }
    }

    private void expectOk(final String answer) {
        if (!answer.equals(RelayControl.OK)) {
            throw new RigException("the relay refused: " + answer);
        }
    }

    private void listen() {
        try (BufferedReader reader = process.inputReader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                answers.add(line);
            }
        } catch (final IOException e) {
            answers.add("error " + e);
        }
        answers.add(GONE);
    }
}
