/**
 * Authentication and authorisation at a site's ports. A {@link io.everbook.site.access.CredentialVerifier} checks the
 * {@link io.everbook.site.access.Claim} that a client presents against the {@link io.everbook.site.access.Keyring} from
 * the log. This package is internal.
 */
package io.everbook.site.access;
