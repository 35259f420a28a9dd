/**
 * The operator's commands for the day's work: halts, cancels, busts, money and lookups.
 */
package io.everbook.cli.daily;
