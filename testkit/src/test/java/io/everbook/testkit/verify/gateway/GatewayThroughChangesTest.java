package io.everbook.testkit.verify.gateway;

import io.everbook.api.RaiseLimits;
import io.everbook.site.SiteConfig;
import io.everbook.standby.Replacement;
import io.everbook.standby.SiteChange;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * FIX customers trade while the limits grow, and while every site that their gateways' files name is replaced.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class GatewayThroughChangesTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private Workspace workspace;

    @Test
    void shouldServeItsCustomersFromSitesThatItsFileDoesNotName() {
        workspace = new Workspace("changes", directory.resolve("providers"));
        try (Providers providers =
            new Providers(workspace, RunComponents.siteJava(), "spare-a", "spare-b", "spare-c")) {
            providers.start(Customers.COUNT, Providers.NAMES.size());
            try (Customers customers = new FixCustomers(providers)) {
                change(providers, customers);
                customers.stop();
                awaitServed(customers, "the last order");

                assertThat(differencesToTheJournal(providers.rig().leader(), customers)).isEmpty();
            }
        } finally {
            workspace.removeMemory();
        }
    }

    private void change(final Providers providers, final Customers customers) {
        final List<SiteProcess> sites = providers.rig().sites();
        providers.administer(List.of(new RaiseLimits().maxOrders(2 * config(sites.get(0)).engine().maxOrders())));
        awaitServed(customers, "the limits have grown");

        replace(sites.get(2), sites.subList(0, 2), sites.subList(3, 5));
        awaitServed(customers, "two sites were replaced");

        providers.killGateway(0);
        providers.startGateway(0);
        providers.awaitGateway(0);
        awaitServed(customers, "a start with the old file");

        replace(sites.get(3), sites.subList(2, 3), sites.subList(5, 6));
        awaitServed(customers, "the third was replaced");

        providers.rig().leader().kill();
        awaitServed(customers, "a failover among the new sites");
    }

    private void replace(final SiteProcess staying, final List<SiteProcess> leaving, final List<SiteProcess> coming) {
        final SiteChange change = new SiteChange("test");
        leaving.forEach(site -> change.without(site.name()));
        coming.forEach(site -> change.with(site.name() + "@" + config(site).self().ingress()));
        coming.forEach(SiteProcess::start);
        new Replacement(config(staying)).run(change);
        leaving.forEach(SiteProcess::kill);
    }

    private List<String> differencesToTheJournal(final SiteProcess site, final Customers customers) {
        final List<String> differences = new ArrayList<>();
        customers.check(JournalOrders.read(workspace.journal(site.name())), new HashMap<>(), differences);
        return differences;
    }

    private void awaitServed(final Customers customers, final String after) {
        final long sinceNs = System.nanoTime();
        Waiting.until(() -> customers.unservedSince(sinceNs).isEmpty(), 60_000,
            () -> "answers after " + after + "; see " + workspace.logs());
    }

    private SiteConfig config(final SiteProcess site) {
        return SiteConfig.load(workspace.configuration(site.name()));
    }
}
