/**
 * Sites on loopback with a console and a Prometheus beside them, and the rehearsal of every alert.
 */
package io.everbook.testkit.verify.alerts;
