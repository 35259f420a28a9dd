/**
 * Starts and stops the components of a site and changes its role.
 */
package io.everbook.site.lifecycle;
