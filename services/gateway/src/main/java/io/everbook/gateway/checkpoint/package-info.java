/**
 * Saves the state that a gateway derives from the journal, and restores it at a start or after a promotion that lost
 * records.
 */
package io.everbook.gateway.checkpoint;
