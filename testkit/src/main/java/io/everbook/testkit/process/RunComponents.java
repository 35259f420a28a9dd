package io.everbook.testkit.process;

import io.everbook.client.ExchangeClient;
import io.everbook.testkit.flow.SessionOpener;

import java.util.HashMap;
import java.util.Map;

/**
 * The components of a run that a test can replace, for example to inject a bug.
 *
 * @param java the command line of a site process.
 * @param siteMain the main class of a site process, which must behave like {@link ControlledSite}.
 * @param opener creates the clients.
 * @param settings additional configuration properties for every site.
 */
public record RunComponents(JavaCommand java, String siteMain, SessionOpener opener, Map<String, String> settings) {
    /**
     * Creates components without additional settings.
     *
     * @param java command line of a site's process.
     * @param siteMain main class of a site's process.
     * @param opener creates the clients.
     */
    public RunComponents(final JavaCommand java, final String siteMain, final SessionOpener opener) {
        this(java, siteMain, opener, Map.of());
    }

    /** {@return the production components} */
    public static RunComponents real() {
        return new RunComponents(siteJava(), ControlledSite.class.getName(), ExchangeClient::new);
    }

    /**
     * {@return a copy with additional settings}
     *
     * @param more additional configuration properties for every site.
     */
    public RunComponents with(final Map<String, String> more) {
        final Map<String, String> all = new HashMap<>(settings);
        all.putAll(more);
        return new RunComponents(java, siteMain, opener, all);
    }

    /** {@return components whose sites have an injected bug from the test classes} */
    public static RunComponents mistaken(final String mistake) {
        return new RunComponents(
            BuildOutput.REPLICATION.addTo(siteJava()).flag("-Deverbook.mistake=" + mistake),
            "io.everbook.testkit.process.FaultySite", ExchangeClient::new);
    }

    /**
     * Returns the command line of a site that shares its machine with other sites. It disables the optimising compiler,
     * which would take the CPUs from all sites for seconds after each start.
     */
    public static JavaCommand siteJava() {
        return measuredSiteJava().flag("-XX:TieredStopAtLevel=1");
    }

    /** {@return the command line of a site whose throughput is measured, with all JIT compilers enabled} */
    public static JavaCommand measuredSiteJava() {
        return new JavaCommand().flag("-Xmx256m").flag("-Xmn8m").flag("-XX:+UseSerialGC")
            .flag("-XX:MetaspaceSize=128m");
    }
}
