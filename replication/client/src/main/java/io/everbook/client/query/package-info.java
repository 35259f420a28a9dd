/**
 * Decodes the pages in which an engine returns its state. It is internal.
 */
package io.everbook.client.query;
