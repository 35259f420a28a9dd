package io.everbook.cli.tunnel;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.security.Security;
import java.util.concurrent.locks.LockSupport;

/**
 * A user's program with Aeron's unmodified media driver. It sends one command after another until it is killed, and
 * prints the leader that decided each. The arguments are the members, the local address and the driver's directory.
 */
final class SteadyClient implements EventListener {
    private ExchangeClient client;

    public static void main(final String[] args) {
        Security.setProperty("networkaddress.cache.ttl", "1");
        MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(args[2]).threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)).termBufferSparseFile(true));
        new SteadyClient().run(new ClientConfig().members(args[0]).localAddress(args[1]).aeronDirectory(args[2])
            .participant(1).secret("operator").session(1).resumeFromEvent(ClientConfig.NEW_EVENTS));
    }

    private void run(final ClientConfig config) {
        client = new ExchangeClient(config.listener(this));
        for (long turn = 0; !client.state().isFinal(); turn++) {
            client.poll();
            if (turn % 50 == 0 && client.state() == ClientState.LOGGED_ON && client.unanswered() == 0) {
                client.submit(new DefineSession().newSession(2).participant(1));
            }
            LockSupport.parkNanos(2_000_000);
        }
    }

    @Override
    public void onCommandDecided(final long number, final Reason reason, final long sequence) {
        System.out.println("leader=" + client.leader() + " changes=" + client.counter(ClientCounter.LEADER_CHANGES)
            + " reconnects=" + client.counter(ClientCounter.RECONNECTS));
    }
}
