package io.everbook.api.internal;

import java.lang.annotation.Documented;

/**
 * Marks a declaration that is public only because another package uses it. It is not part of the supported API and can
 * change in any release.
 *
 * @hidden
 */
@Internal
@Documented
public @interface Internal {
}
