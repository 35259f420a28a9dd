/**
 * Keeps a key generator under the name that existing programs use.
 */
package io.everbook.cli.operate;
