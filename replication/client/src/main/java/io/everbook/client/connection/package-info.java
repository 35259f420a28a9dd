/**
 * The part of the connection protocol that clients and sites share. Not part of the promised API.
 */
package io.everbook.client.connection;
