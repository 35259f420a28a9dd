/** A site's journal as the protocol's state machine uses it: its syncs, and the records of a feed. Internal. */
package io.everbook.site.journal;
