/**
 * Both ends of the inquiry port (status, replay, copy, admin requests), and the site's own cluster session.
 */
package io.everbook.site.inquiry;
