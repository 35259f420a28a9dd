/**
 * The runtime shared by random fault runs and scenarios. It monitors sites and clients, records injected faults and
 * checks outages.
 */
package io.everbook.testkit.verify.run;
