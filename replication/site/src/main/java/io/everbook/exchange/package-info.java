/**
 * The entry point for an application that embeds Everbook: one {@link io.everbook.exchange.Exchange}, which runs alone
 * or as a site of a cluster, as its configuration says.
 */
package io.everbook.exchange;
