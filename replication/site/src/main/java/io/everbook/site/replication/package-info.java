/**
 * What passes between members and standbys, beside the log and never in its way. Each site's {@code Courier} sends
 * every other a {@code Beacon}, and a {@code Feed} of its journal to whoever's beacon wants one. A standby chooses
 * among its {@code Sources}, and takes the records from its {@code StandbyFeedReceiver}. Not promised.
 */
package io.everbook.site.replication;
