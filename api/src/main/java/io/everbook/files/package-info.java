/**
 * Atomic writes, file permissions and snapshot input that all modules share. This package is not part of the
 * supported API.
 */
package io.everbook.files;
