/**
 * A gateway's way to the exchange, embedded or at sites: commands go there, records come back.
 */
package io.everbook.gateway.upstream;
