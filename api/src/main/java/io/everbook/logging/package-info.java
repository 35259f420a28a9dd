/**
 * Logging through {@link java.lang.System.Logger}, and the launcher's backend for it. Not part of the promised API.
 */
package io.everbook.logging;
