package io.everbook.site;

import io.everbook.api.EverbookException;

import java.util.Set;

/**
 * The settings of a site's journal readers. They may differ between sites.
 *
 * @param inProcess the readers that run in the site's process; others can run in a separate process.
 * @param aeronDirectory the directory of the readers' media driver, or null for the site's with the suffix
 *     {@code -readers}.
 * @param live the UDP address:port of live market data, or null for IPC only.
 * @param requests the UDP address:port for retransmission, snapshot and drop copy requests, or null for IPC only.
 * @param outcomes the capacity of the outcome store.
 */
public record ReaderSettings(
    Set<ReaderKind> inProcess, String aeronDirectory, String live, String requests, OutcomeLimits outcomes) {
    /** The default: no readers in the site's process, and IPC only. */
    public static final ReaderSettings NONE = new ReaderSettings(Set.of(), null, null, null, OutcomeLimits.DEFAULT);

    /**
     * Resolves the directory of the readers' media driver.
     *
     * @param site the site's configuration.
     * @return the configured directory, or the site's with the suffix {@code -readers}.
     */
    public String aeronDirectory(final SiteConfig site) {
        return aeronDirectory == null ? site.aeronDirectory() + "-readers" : aeronDirectory;
    }

    static boolean isKey(final String key) {
        return key.equals("readers") || key.startsWith("readers.");
    }

    ReaderSettings with(final String key, final String value) {
        return switch (key) {
            case "readers" -> new ReaderSettings(ReaderKind.parseAll(value), aeronDirectory, live, requests, outcomes);
            case "readers.aeronDir" -> new ReaderSettings(inProcess, value, live, requests, outcomes);
            case "readers.live" ->
                new ReaderSettings(inProcess, aeronDirectory, checked(key, value), requests, outcomes);
            case "readers.requests" ->
                new ReaderSettings(inProcess, aeronDirectory, live, checked(key, value), outcomes);
            default -> throw new EverbookException("the configuration has an unknown key: " + key);
        };
    }

    ReaderSettings with(final OutcomeLimits limits) {
        return new ReaderSettings(inProcess, aeronDirectory, live, requests, limits);
    }

    private static String checked(final String key, final String endpoint) {
        IpEndpoint.check(key, endpoint);
        return endpoint;
    }
}
