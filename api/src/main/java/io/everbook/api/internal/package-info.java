/** Shared by the modules of Everbook. Nothing here is part of the supported API. */
package io.everbook.api.internal;
