/**
 * What operators see of running sites: metrics for Prometheus, health, and a page. It reads, and changes nothing.
 */
package io.everbook.console;
