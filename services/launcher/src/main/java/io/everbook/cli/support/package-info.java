/**
 * Output, exit codes and option types that all commands share.
 */
package io.everbook.cli.support;
