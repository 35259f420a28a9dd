/**
 * The configuration files of sites, gateways and history writers. A {@link io.everbook.site.config.KeyTable} declares
 * each {@link io.everbook.site.config.ConfigKey} once, and {@link io.everbook.site.config.ConfigValues} reads them.
 * The key tables of the configuration reference are generated from the declarations. This package is internal.
 */
package io.everbook.site.config;
