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
     * Parts without further settings.
     *
     * @param java     command line of a site's process.
     * @param siteMain main class of a site's process.
     * @param opener   of clients.
     */
    public RunComponents(final JavaCommand java, final String siteMain, final SessionOpener opener) {
        this(java, siteMain, opener, Map.of());
    }

    /**
     * The real ones.
     *
     * @return the parts.
     */
    public static RunComponents real() {
        return new RunComponents(siteJava(), ControlledSite.class.getName(), ExchangeClient::new);
    }

    /**
     * The same parts with more settings.
     *
     * @param more settings of every site.
     * @return the parts.
     */
    public RunComponents with(final Map<String, String> more) {
        final Map<String, String> all = new HashMap<>(settings);
        all.putAll(more);
        return new RunComponents(java, siteMain, opener, all);
    }

    /**
     * Parts with sites that have a mistake in them, as the test classes of the build make them.
     *
     * @param mistake by name.
     * @return the parts.
     */
    public static RunComponents mistaken(final String mistake) {
        return new RunComponents(
            BuildOutput.REPLICATION.addTo(siteJava()).flag("-Deverbook.mistake=" + mistake),
            "io.everbook.testkit.process.FaultySite", ExchangeClient::new);
    }

    /**
     * The command line of a site's process among several on one machine. Each time one starts, the optimizing compiler
     * would take the cores for seconds, from all of them: on two cores a new leader then gave its first answer after
     * 0.5 s instead of 0.35.
     *
     * @return the command line.
     */
    public static JavaCommand siteJava() {
        return measuredSiteJava().flag("-XX:TieredStopAtLevel=1");
    }

    /**
     * The same for a site whose throughput is measured, once it is warm: with every compiler.
     *
     * @return the command line.
     */
    public static JavaCommand measuredSiteJava() {
        return new JavaCommand().flag("-Xmx256m").flag("-Xmn8m").flag("-XX:+UseSerialGC")
            .flag("-XX:MetaspaceSize=128m");
    }
}
