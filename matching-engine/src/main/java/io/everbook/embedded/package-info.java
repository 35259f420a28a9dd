/**
 * An exchange inside the application's process, with journal, snapshots and recovery. Start with
 * {@link io.everbook.embedded.EmbeddedExchange}.
 */
package io.everbook.embedded;
