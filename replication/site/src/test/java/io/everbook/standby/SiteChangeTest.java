package io.everbook.standby;

import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SiteChangeTest {
    private static final SiteList LIST = new SiteList(0,
        SiteMember.parseAll("a=0@10.0.0.1:9000; b=1@10.0.0.2:9000; c=2@10.0.0.3:9000; oslo=3@10.0.0.4:9000"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        a    | d@10.0.0.5:9000                 | false | b,c,d; d=4@10.0.0.5:9000; a
        a    | d=9@10.0.0.5:9000               | false | b,c,d; d=9@10.0.0.5:9000; a
        a    | d@d.example:9000                | false | b,c,d; d=4@d.example:9000; a
        a    | oslo                            | false | b,c,oslo; oslo=3@10.0.0.4:9000; a
        a    | a@10.0.0.5:9000                 | false | b,c,a; a=0@10.0.0.5:9000;
             | d@10.0.0.5:9000 e@10.0.0.5:9006 | false | a,b,c,d,e; d=4@10.0.0.5:9000; e=5@10.0.0.5:9006;
             | d@10.0.0.5:9000                 | true  | a,b,c; d=4@10.0.0.5:9000;
        oslo |                                 | false | a,b,c; ; oslo
        """)
    void shouldTellWhoVotesComesAndLeaves(
        final String leaving, final String coming, final boolean standbys, final String expected) {
        final Plan plan = plan(leaving, coming, standbys);

        assertThat((plan.members() + "; " + plan.coming().render() + "; " + plan.leaving()).strip())
            .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
              |                                 | name at least one site
        x     |                                 | there is no site x; the sites are a,b,c,oslo
        a     | x                               | there is no site x
        a     |                                 | 2 members tolerate no more failures than 1
              | d@10.0.0.5:9000                 | 4 members tolerate no more failures than 3
        a b c |                                 | no member would be left
        a     | d@10.0.0:9000                   | must have an IP address
        a     | d@10.0.0.5:65533                | must have an IP address
        a     | d@                              | NAME@ADDRESS:PORT
        a     | d@10.0.0.2:9003                 | d cannot have 10.0.0.2:9003
        a     | d=1@10.0.0.5:9000               | d cannot have the id 1
        a     | d=32@10.0.0.5:9000              | d needs an id up to 31
        a     | b@10.0.0.5:9000                 | name it as a site to remove
              | d@10.0.0.5:9000 d@10.0.0.6:9000 | d cannot have the name d
        """)
    void shouldRefuseWithTheCause(final String leaving, final String coming, final String cause) {
        assertThatThrownBy(() -> plan(leaving, coming, false)).hasMessageContaining(cause);
    }

    private static Plan plan(final String leaving, final String coming, final boolean standbys) {
        final SiteChange change = new SiteChange("a test").asStandbys(standbys);
        Stream.ofNullable(leaving).flatMap(all -> Stream.of(all.split(" "))).forEach(change::without);
        Stream.ofNullable(coming).flatMap(all -> Stream.of(all.split(" "))).forEach(change::with);
        return change.plan(LIST, new SiteSet(LIST.sites().subList(0, 3)));
    }
}
