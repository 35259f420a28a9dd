/**
 * Applies the consensus log to the engine and publishes the events: the parts of {@code SiteService}.
 */
package io.everbook.site.service;
