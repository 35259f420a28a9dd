/**
 * Who comes in at a site's doors. A {@link io.everbook.site.access.Claim} is what somebody shows, the
 * {@link io.everbook.site.access.Keyring} what the log knows, and a {@link io.everbook.site.access.CredentialVerifier}
 * holds one against the other. No part of the promised API.
 */
package io.everbook.site.access;
