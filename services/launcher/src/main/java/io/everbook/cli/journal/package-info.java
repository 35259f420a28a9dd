/**
 * The journal tools. They neither modify records nor take the writer's lock, so they can run while a site writes the
 * journal.
 */
package io.everbook.cli.journal;
