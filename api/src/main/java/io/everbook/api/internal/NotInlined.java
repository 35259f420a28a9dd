package io.everbook.api.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a step of the hot path, or a rare branch of it, that the JIT compiler compiles separately.
 *
 * <p>Otherwise HotSpot inlines steps until its budget is spent, and then calls even the smallest accessors. Where that
 * happens depends on the order of compilation, so the speed would differ from one start to the next. The JDK's own
 * annotation for this is not available to libraries. The build of {@code everbook-matching-engine} therefore pads each
 * marked method beyond the size that HotSpot inlines, with instructions that compile to nothing.
 *
 * @hidden
 */
@Internal
@Target(ElementType.METHOD)
public @interface NotInlined {
}
