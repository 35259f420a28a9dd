/**
 * Runs the code of extensions and enforces its contract. {@code Transaction} makes each call atomic, {@code
 * ExtensionCalls} has the calls that the rest of the engine makes, and {@code Host} validates what an extension does in
 * them. All classes run on the engine's thread.
 */
package io.everbook.engine.extension.host;
