package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.input.MalformedMessages;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Sends malformed and oversized messages to every port of a site from a separate address on the client host. The site
 * must be unaffected, so it still counts as healthy.
 */
final class MalformedFault extends Fault {
    private static final int TO_EACH_PORT = 100_000;
    private static final int A_SECOND = 2_000;
    private Process sender;
    private boolean sending;

    private MalformedFault(final SplittableRandom random) {
        super(random, 1_500, 4_000);
    }

    static Fault of(final SplittableRandom random) {
        return new MalformedFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess site = targets.sites().get(random().nextInt(targets.sites().size()));
        sender = targets.run(ClientHost.NAME, new JavaCommand().flag("-Xmx64m").flag("-XX:TieredStopAtLevel=1").of(
            MalformedMessages.class.getName(), targets.addresses(), Integer.toString(site.member()),
            targets.attackerAddress(ClientHost.NAME), Long.toString(random().nextLong()),
            Integer.toString(TO_EACH_PORT), Integer.toString(A_SECOND)));
    }

    @Override
    public void lift(final FaultTargets targets) {
        sending = sender.isAlive();
        sender.destroyForcibly();
    }

    @Override
    public List<String> complaints() {
        return sending ? List.of() : List.of("the sender exited early, so few or no malformed messages were sent");
    }
}
