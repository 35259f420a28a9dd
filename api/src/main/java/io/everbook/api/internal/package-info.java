/**
 * Utilities that Everbook's modules share. This package is not part of the supported API.
 */
package io.everbook.api.internal;
