/**
 * File permissions that all modules share. Not part of the promised API.
 */
package io.everbook.files;
