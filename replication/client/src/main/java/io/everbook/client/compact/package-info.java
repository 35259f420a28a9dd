/**
 * The compact encoding of batches of commands and events between clients and sites. It is lossless, so engines,
 * journals and listeners see the messages of the schema. This package is internal.
 */
package io.everbook.client.compact;
