/**
 * Read-only monitoring of running sites: Prometheus metrics, health checks and a status page.
 */
package io.everbook.console;
