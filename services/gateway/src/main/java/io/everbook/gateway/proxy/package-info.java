/**
 * Establishes where a request comes from: the customer's address behind a trusted proxy, and a browser's origin.
 */
package io.everbook.gateway.proxy;
