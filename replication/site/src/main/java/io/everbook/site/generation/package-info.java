/**
 * Which sites vote, and how that changes: a {@code Generation} and its file, what operators order and sites decree, and
 * the {@code GenerationState} that a site's threads share. Not promised.
 */
package io.everbook.site.generation;
