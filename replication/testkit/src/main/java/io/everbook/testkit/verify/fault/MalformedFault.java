package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.input.MalformedMessages;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;

import java.util.List;
import java.util.SplittableRandom;

/**
 * A stranger on the clients' host, who has an address of his own, sends malformed and oversized messages to every port
 * of a site. No site may stumble over that, so that none counts as harmed.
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
    public void strike(final FaultTargets rig) {
        final SiteProcess site = rig.sites().get(random().nextInt(rig.sites().size()));
        sender = rig.run(ClientHost.NAME, new JavaCommand().flag("-Xmx64m").flag("-XX:TieredStopAtLevel=1").of(
            MalformedMessages.class.getName(), rig.addresses(), Integer.toString(site.member()),
            rig.strangerAddress(ClientHost.NAME), Long.toString(random().nextLong()), Integer.toString(TO_EACH_PORT),
            Integer.toString(A_SECOND)));
    }

    @Override
    public void lift(final FaultTargets rig) {
        sending = sender.isAlive();
        sender.destroyForcibly();
    }

    @Override
    public List<String> complaints() {
        return sending ? List.of() : List.of("the sender ended by itself, so that little or nothing was sent");
    }
}
