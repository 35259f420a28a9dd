/**
 * Admission and authorisation of commands. {@code CommandGate} refuses a command with an invalid format, session or
 * number. {@code Authority} rejects one that acts on another participant's accounts or sessions. {@code Logons} binds
 * sessions to connections, and {@code AbsentSessions} cancels the orders of disconnected sessions. All classes run on
 * the engine's thread.
 */
package io.everbook.engine.gate;
