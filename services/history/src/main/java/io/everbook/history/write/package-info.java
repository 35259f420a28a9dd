/** Turns journal records into rows, and commits each exactly once. Only the writer's thread uses these classes. */
package io.everbook.history.write;
