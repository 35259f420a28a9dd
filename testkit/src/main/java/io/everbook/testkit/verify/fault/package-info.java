/**
 * The faults that a run injects into sites, network links, disks, clocks and clients, each with its recovery steps.
 */
package io.everbook.testkit.verify.fault;
