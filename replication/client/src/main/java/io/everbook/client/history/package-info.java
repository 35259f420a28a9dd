/**
 * The identity and ancestry of an exchange's history, which sites compare with each other and clients compare at
 * logon. This package is internal and may change between releases.
 */
package io.everbook.client.history;
