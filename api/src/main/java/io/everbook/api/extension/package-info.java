/**
 * Adds an integrator's own logic to the engine, where it is sequenced, journaled, replicated and recovered like the
 * engine's. Start with {@link io.everbook.api.extension.Extension}.
 */
package io.everbook.api.extension;
