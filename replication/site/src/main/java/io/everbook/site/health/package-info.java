/**
 * Monitors this site and its peers, and moves the leadership away from a degraded leader.
 */
package io.everbook.site.health;
