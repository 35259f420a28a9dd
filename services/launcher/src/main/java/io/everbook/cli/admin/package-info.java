/**
 * The commands that change limits, the logic version and instrument states, and the operator's session.
 */
package io.everbook.cli.admin;
