/**
 * Runs custom risk, fee and allocation policies on the engine's thread and enforces their contracts.
 * {@code PolicyRegister} holds the configured policies and {@code Policies} those in force. Each has a wrapper that
 * records its failures in {@code PolicyFaults}. {@code Exposure} is a risk policy's view of an order.
 */
package io.everbook.engine.policy;
