/**
 * Read-only queries of the leader's engine: their topics, the layout of their pages, and the operator's client.
 */
package io.everbook.site.query;
