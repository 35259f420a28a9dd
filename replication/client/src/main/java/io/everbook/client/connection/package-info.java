/**
 * The part of the connection protocol that clients and sites share. This package is not part of the supported API.
 */
package io.everbook.client.connection;
