/**
 * State, files and error reporting that all threads of a site share.
 */
package io.everbook.site.state;
