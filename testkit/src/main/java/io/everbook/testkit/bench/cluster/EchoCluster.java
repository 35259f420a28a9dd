package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.TimeoutException;
import io.everbook.client.Credentials;
import io.everbook.site.SiteMember;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** The baseline: three members with a site's Aeron settings that run the {@link EchoService}. */
final class EchoCluster extends MeasuredCluster {
    private final MessageSizes sizes;

    EchoCluster(final ReplicationSettings settings, final Aeron aeron, final MessageSizes sizes) {
        super(settings, aeron,
            RunComponents.measuredSiteJava().flag("-D" + EchoSite.MTU_PROPERTY + "=" + settings.clientMtu()),
            EchoSite.class.getName());
        this.sizes = sizes;
    }

    @Override
    void prepare(final Rig sites) {
    }

    @Override
    LoadSession open(final Rig sites, final int index) {
        final AeronCluster.Context context = new AeronCluster.Context()
            .aeron(aeron)
            .ingressEndpoints(SiteMember.parseAll(sites.members()).stream()
                .map(member -> member.id() + "=" + member.ingress()).collect(Collectors.joining(",")))
            .credentialsSupplier(Credentials.of((Script.TRADERS + ":" + SECRET).getBytes(StandardCharsets.US_ASCII)));
        try {
            return new EchoSession(context, settings.clientMtu(), sizes, index);
        } catch (final TimeoutException ex) {
            throw new ElectionException("no leader accepted the logon: " + ex.getMessage());
        }
    }

    @Override
    double withReaders(final LoadClient client, final Rig sites) {
        return 0;
    }

    @Override
    Map<String, Object> workload(final LoadClient client) {
        return Map.of();
    }
}
