/**
 * A site on Aeron Cluster. {@link io.everbook.site.Site} starts one, {@link io.everbook.site.SiteConfig} configures
 * it, and {@code SiteService} is the exchange that Aeron's log drives.
 *
 * <p>This package is the supported API, except for declarations marked {@code @Internal}. The sub-packages are the
 * implementation and can change in any release. They form layers, with this package's entry points above
 * them, and its settings and values below the components that use them. {@code ModulesTest} lists and enforces the
 * order.
 */
package io.everbook.site;
