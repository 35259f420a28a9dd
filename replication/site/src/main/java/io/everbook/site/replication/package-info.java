/**
 * Transports beacons, lists of sites and journal feeds between sites, outside the Raft log and on a separate thread.
 */
package io.everbook.site.replication;
