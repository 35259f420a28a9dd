/**
 * The {@code verify} and {@code plan} commands. A run injects a seeded schedule of faults into real sites, links and
 * clients, and derives its verdict from the client history and the sites' journals.
 */
package io.everbook.testkit.verify;
