package io.everbook.site;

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
}
