/** The history's schema, and access to it that is the same for PostgreSQL and SQLite. */
package io.everbook.history.sql;
