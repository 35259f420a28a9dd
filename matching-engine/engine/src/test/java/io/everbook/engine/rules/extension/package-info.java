/** Tests of the contract between the engine and an extension, with well-behaved and with hostile extensions. */
package io.everbook.engine.rules.extension;
