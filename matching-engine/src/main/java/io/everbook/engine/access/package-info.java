/**
 * Who may come in: participants' keys and quotas, and the commands that wait for a second person.
 */
package io.everbook.engine.access;
