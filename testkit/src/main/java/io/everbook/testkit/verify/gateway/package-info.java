/**
 * The gateway failover scenarios, their FIX and JSON clients, and the comparison of their reports with the journal.
 */
package io.everbook.testkit.verify.gateway;
