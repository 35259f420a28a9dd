package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.client.ClientConfig;
import io.everbook.client.JournalClient;
import io.everbook.client.ResumingJournalListener;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Receives the sites' records on a thread of its own, and does nothing with them. */
final class PassiveReader implements Agent, ResumingJournalListener, AutoCloseable {
    private final AtomicLong sequence = new AtomicLong();
    private final JournalClient client;
    private final AgentRunner runner;
    private final long first;
    private final Consumer<String> warnings;
    private volatile Throwable failure;

    /** Starts to read at a sequence. The client stores the sites' snapshot in the file. */
    PassiveReader(final ClientConfig config, final Path snapshot, final long first, final Consumer<String> warnings) {
        this.warnings = warnings;
        this.first = first;
        sequence.set(first - 1);
        client = new JournalClient(config, snapshot, this);
        runner = new AgentRunner(LoadDriver.backoff(), cause -> failure = cause, null, this);
        AgentRunner.startOnThread(runner);
    }

    /** Returns the last record received, or throws if the reader has failed, which would otherwise look like lag. */
    long sequence() {
        if (failure != null) {
            throw new EverbookException("the second reader has failed: " + failure, failure);
        }
        return sequence.get();
    }

    @Override
    public int doWork() {
        return failure == null ? client.poll() : 0;
    }

    @Override
    public String roleName() {
        return "bench-reader";
    }

    @Override
    public long firstNeededSequence() {
        return first;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        sequence.setRelease(sequence.getPlain() + 1);
    }

    @Override
    public long savedSequence() {
        return 0;
    }

    @Override
    public boolean tryResume(final DirectBuffer buffer, final int length) {
        return false;
    }

    @Override
    public void onSettings(final String settings) {
    }

    @Override
    public void onBeginning(final Path snapshot) {
    }

    @Override
    public void onLeader() {
    }

    @Override
    public void onTrouble(final String reason) {
        warnings.accept("the second reader: " + reason);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, client);
    }
}
