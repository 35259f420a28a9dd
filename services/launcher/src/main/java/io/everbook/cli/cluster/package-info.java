/**
 * The commands that inspect and change the cluster: status, switchover, promotion, replacement and quarantine.
 */
package io.everbook.cli.cluster;
