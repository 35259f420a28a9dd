package io.everbook.site.state;

/**
 * What every site does around a promotion. A test leaves one out, to show that it is noticed.
 *
 * @param heedsGenerations it gives way to a later generation that it hears of.
 * @param takesTheMost     it copies what other sites hold before it is promoted.
 */
public record Safeguards(boolean heedsGenerations, boolean takesTheMost) {
    static final Safeguards ALL = new Safeguards(true, true);
}
