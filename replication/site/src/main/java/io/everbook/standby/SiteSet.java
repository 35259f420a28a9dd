package io.everbook.standby;

import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An ordered set of sites. Sites are identified by id, because their addresses can change. */
record SiteSet(List<SiteMember> all) {
    static final SiteSet NONE = new SiteSet(List.of());

    static SiteSet of(final SiteList list) {
        return new SiteSet(list.sites());
    }

    boolean has(final int id) {
        return stream().anyMatch(site -> site.id() == id);
    }

    boolean has(final SiteMember site) {
        return has(site.id());
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Compares the ids, ignoring order and addresses. */
    boolean isSameAs(final SiteSet others) {
        return bits() == others.bits();
    }

    SiteSet only(final Predicate<SiteMember> test) {
        return new SiteSet(stream().filter(test).toList());
    }

    SiteSet without(final SiteSet others) {
        return only(site -> !others.has(site));
    }

    /** Adds sites. A site that is already present keeps its position and gets the new addresses. */
    SiteSet with(final SiteSet others) {
        return new SiteSet(Stream.concat(
            stream().map(site -> others.stream().filter(each -> each.id() == site.id()).findFirst().orElse(site)),
            others.without(this).stream()).toList());
    }

    Stream<SiteMember> stream() {
        return all.stream();
    }

    int bits() {
        return stream().mapToInt(site -> 1 << site.id()).sum();
    }

    /** Renders the sites in the syntax of the configuration. */
    String render() {
        return SiteMember.renderAll(all);
    }

    /** Their names, as the commands take them. */
    @Override
    public String toString() {
        return stream().map(SiteMember::name).collect(Collectors.joining(","));
    }
}
