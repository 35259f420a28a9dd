/**
 * Logging through {@link java.lang.System.Logger}, and the launcher's backend for it. This package is not part of the
 * supported API.
 */
package io.everbook.logging;
