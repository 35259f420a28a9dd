/**
 * What a site needs on its machine before its first start: a configuration, its secrets, and a directory.
 */
package io.everbook.cli.init;
