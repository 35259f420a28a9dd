/**
 * Tests the shipped alert rules with real sites, a console and a Prometheus server on the loopback interface.
 */
package io.everbook.testkit.verify.alerts;
