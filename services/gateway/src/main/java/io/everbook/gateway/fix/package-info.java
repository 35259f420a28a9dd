/**
 * The FIX 4.4 acceptor. QuickFIX/J parses and validates incoming messages. The outgoing messages of a trading session
 * and their sequence numbers are derived from the log, so they are the same at every gateway: each report is generated
 * from a record, and session-level messages go through the log before they are sent.
 */
package io.everbook.gateway.fix;
