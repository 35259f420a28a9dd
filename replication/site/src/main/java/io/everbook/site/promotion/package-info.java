/** The journal and the beacons of a real site, as the protocol's state machine uses them. Internal. */
package io.everbook.site.promotion;
