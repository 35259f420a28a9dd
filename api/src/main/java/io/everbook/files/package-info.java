/**
 * File permissions and snapshot input that all modules share. Not part of the promised API.
 */
package io.everbook.files;
