package io.everbook.testkit.patch;

/** The classes that {@link PatchesTest} patches. JUnit would load them too early if they were nested in the test. */
interface Samples {
    /** Must not be loaded before it is patched. */
    final class Counter {
        private long sum;

        void add(final int value) {
            sum += value;
        }

        long times(final long first, final int second) {
            return sum * first * second;
        }
    }

    /** Is loaded before it is patched. */
    final class Loaded {
        void add(final int value) {
        }
    }

    /** The hooks. */
    final class Hooks {
        private Hooks() {
        }

        static boolean onlyEven(final boolean runs, final Object owner, final int value) {
            return value % 2 == 0;
        }

        static long plusArguments(final long result, final Object owner, final long first, final int second) {
            return result + (long) Internals.field(owner, "sum") + first + second;
        }

        static long otherArguments(final long result, final Object owner, final int first) {
            return result;
        }
    }
}
