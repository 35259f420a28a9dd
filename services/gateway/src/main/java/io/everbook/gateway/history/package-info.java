/**
 * Runs history queries off the gateway's thread, and defines what they need from a database. Internal.
 */
package io.everbook.gateway.history;
