/**
 * A gateway's link to an embedded or replicated exchange, which sends commands and receives journal records.
 */
package io.everbook.gateway.upstream;
