/**
 * Authentication and authorisation state: participants' keys and quotas, and commands that await dual-control approval.
 * Only the engine's thread modifies it.
 */
package io.everbook.engine.access;
