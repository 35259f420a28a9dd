/**
 * Carries beacons, lists of sites and journal feeds between sites, beside the consensus log and on a thread of its own.
 * Internal.
 */
package io.everbook.site.replication;
