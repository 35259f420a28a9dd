/**
 * Fetches missing state from peers before a site votes.
 */
package io.everbook.site.recovery;
