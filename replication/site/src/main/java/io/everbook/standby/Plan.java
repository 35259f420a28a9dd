package io.everbook.standby;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteMember;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a {@link SiteChange} comes to. Sites are told apart by their ids, since one may move.
 *
 * @param coming  at the addresses that they are to have.
 * @param leaving without those that only move.
 * @param members those that vote in the end.
 * @param keeps   whether the leaving stay as standbys.
 */
record Plan(List<SiteMember> coming, List<SiteMember> leaving, List<SiteMember> members, boolean keeps) {
    /** The members that are there all the way, and so must be well all the way. */
    List<SiteMember> staying() {
        return without(members, coming);
    }

    static boolean has(final List<SiteMember> sites, final SiteMember site) {
        return sites.stream().anyMatch(each -> each.id() == site.id());
    }

    static List<SiteMember> without(final List<SiteMember> sites, final List<SiteMember> others) {
        return sites.stream().filter(site -> !has(others, site)).toList();
    }

    /** One that is among them keeps its place, and gets its new addresses. */
    static List<SiteMember> with(final List<SiteMember> sites, final List<SiteMember> others) {
        return Stream.concat(
            sites.stream().map(site -> others.stream().filter(each -> each.id() == site.id()).findFirst().orElse(site)),
            without(others, sites).stream()).toList();
    }

    static int bits(final List<SiteMember> sites) {
        return sites.stream().mapToInt(site -> 1 << site.id()).sum();
    }

    static String names(final List<SiteMember> sites) {
        return sites.stream().map(SiteMember::name).collect(Collectors.joining(","));
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
