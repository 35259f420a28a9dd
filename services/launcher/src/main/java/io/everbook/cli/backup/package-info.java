/** Writes, verifies, prunes and unpacks backups in a directory or an S3 bucket. */
package io.everbook.cli.backup;
