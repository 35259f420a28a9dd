/**
 * Participants, sessions and connections. All classes run on the engine's thread.
 */
package io.everbook.engine.session;
