/**
 * The state that a gateway derives from the journal: a copy of the engine, each session's orders with their client
 * order ids, and the books and trades. Only the gateway's thread uses it.
 */
package io.everbook.gateway.state;
