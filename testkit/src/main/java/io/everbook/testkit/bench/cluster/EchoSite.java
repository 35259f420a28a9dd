package io.everbook.testkit.bench.cluster;

import io.everbook.site.BareSite;
import io.everbook.site.Halt;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * A cluster member that runs {@link EchoService} instead of the exchange. It prints the same status lines as a site,
 * and exits when its standard input closes.
 */
public final class EchoSite {
    static final String MTU_PROPERTY = "everbook.echo.mtu";

    private final SiteConfig config;
    private final EchoService service = new EchoService(Integer.getInteger(MTU_PROPERTY), this::printRole);
    private boolean ready;

    private EchoSite(final SiteConfig config) {
        this.config = config;
    }

    /**
     * Runs the echo.
     *
     * @param args {@code --config FILE --remove DIRECTORY}, as of a site.
     * @throws IOException if standard input fails.
     */
    public static void main(final String[] args) throws IOException {
        final EchoSite site = new EchoSite(SiteConfig.load(Path.of(args[1])));
        BareSite.launch(site.config, site.service, Halt.PROCESS);
        System.in.transferTo(OutputStream.nullOutputStream());
        Workspace.remove(Path.of(args[3]));
        Runtime.getRuntime().halt(0);
    }

    private void printRole() {
        final String role = service.isLeader() ? "LEADER" : "FOLLOWER";
        System.out.println("SITE " + config.name() + " role=" + role + " epoch=1 sequence=0");
        if (!ready) {
            ready = true;
            System.out.println("READY " + config.name());
        }
        System.out.flush();
    }
}
