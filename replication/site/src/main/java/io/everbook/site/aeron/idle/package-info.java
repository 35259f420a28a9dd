/**
 * Idle strategies of a site's threads, and the wake-ups between them.
 */
package io.everbook.site.aeron.idle;
