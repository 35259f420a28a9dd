/**
 * What a gateway knows, all of it made from the journal's records: an engine of its own, sessions' orders under their
 * own names, books and trades. The gateway's thread alone.
 */
package io.everbook.gateway.state;
