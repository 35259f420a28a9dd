package io.everbook.testkit.verify.client;

import io.aeron.Aeron;
import io.everbook.api.TradingSession;
import io.everbook.client.ClientConfig;
import io.everbook.client.InDoubt;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Rig;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** The host of a run's clients. It provides their media driver and the settings for connecting to the sites. */
public final class ClientHost {
    /** The host's name. */
    public static final String NAME = "clients";
    /** The name of a second host, which only some runs have. */
    public static final String OTHER = "clients-2";

    private final Market market;
    private final Rig rig;
    private final String address;
    private final Aeron aeron;

    /** Starts the media driver. */
    ClientHost(final Market market, final Rig rig) {
        this.market = market;
        this.rig = rig;
        address = rig.hosts().address(NAME);
        aeron = rig.connect(new Aeron.Context().aeronDirectoryName(startDriver(NAME))
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .driverTimeoutMs(TimeUnit.SECONDS.toMillis(30)).errorHandler(error -> { }));
    }

    TradingSession open(final ClientTape tape, final InDoubt inDoubt) {
        final int session = tape.recorder().session();
        final ClientConfig config = config(session)
            .listener(tape)
            .observer(tape)
            .window(market.windowOf(session))
            .batching(market.isBatching(session))
            .resumeFromEvent(tape.recorder().nextEvent())
            .inDoubt(inDoubt);
        final String standbys = rig.standbys();
        return rig.opener().open(standbys.isEmpty() ? config : config.standbys(standbys).lossListener(tape));
    }

    /** Returns the configuration of a client that knows only the members. */
    ClientConfig config(final int session) {
        final int participant = Market.participantOf(session);
        return new ClientConfig().members(rig.members()).session(session).participant(participant)
            .secret(market.secret(participant)).aeron(aeron).localAddress(address);
    }

    RawConnection connect(final int participant, final RawConnection.Listener listener) {
        return new RawConnection(aeron, rig.members() + ";" + rig.standbys(), address,
            participant + ":" + market.secret(participant), listener);
    }

    ClientProcess guest(final JavaCommand java, final String host) {
        final int participant = Market.participantOf(ClientProcess.SESSION);
        final String directory = host.equals(NAME) ? rig.driverDirectory(NAME) : startDriver(host);
        final List<String> command = java.of(ClientProcessMain.class.getName(), rig.members(),
            rig.hosts().address(host), directory, Integer.toString(participant), market.secret(participant));
        return new ClientProcess(rig.hosts().inside(host, command), rig.workspace().logs());
    }

    Market market() {
        return market;
    }

    /** Returns the driver's directory. */
    private String startDriver(final String host) {
        return rig.startDriver(host, new JavaCommand().flag("-Xmx128m").flag("-Xmn8m").flag("-XX:+UseSerialGC"));
    }
}
