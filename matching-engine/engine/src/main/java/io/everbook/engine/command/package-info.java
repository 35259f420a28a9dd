/**
 * Decodes and validates commands without reference to the books. {@code IncomingCommand} wraps the current command,
 * {@code Templates} has its length and permitted senders, {@code FieldCheck} validates its enums and bit sets, and
 * {@code OrderTerms} holds the fields of a new order. {@code InstrumentStates} defines which orders a state accepts.
 * All classes run on the engine's thread.
 */
package io.everbook.engine.command;
