/**
 * The API that applications use with both an embedded and a replicated exchange. An application submits a
 * {@link io.everbook.api.Command} through a {@link io.everbook.api.TradingSession} and receives events in an
 * {@link io.everbook.api.EventListener}. The package also has the interfaces for risk, fee and allocation policies and
 * for reading the journal.
 *
 * <p>Identifiers such as AMD-1 refer to the matching rules in {@code docs/reference/rules}. A command that requires a
 * logic version is also available in all later versions.
 */
package io.everbook.api;
