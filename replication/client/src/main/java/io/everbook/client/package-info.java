/**
 * The clients of a replicated exchange. {@link io.everbook.client.ExchangeClient} provides a trading session with
 * failover, resending and gap filling. {@link io.everbook.client.JournalClient} provides a gateway with the journal.
 */
package io.everbook.client;
