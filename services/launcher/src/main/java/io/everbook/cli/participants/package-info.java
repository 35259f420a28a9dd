/**
 * The commands that manage participants and their keys.
 */
package io.everbook.cli.participants;
