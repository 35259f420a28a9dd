package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** A target under a prefix in a bucket. It sends no conditional requests, because providers ignore or refuse them. */
final class S3Store implements ObjectStore {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    /** The statuses with which services reject a request that they do not offer or permit. */
    private static final Set<Integer> REFUSALS = Set.of(400, FORBIDDEN, NOT_FOUND, 405, 409, 501);
    private static final Pattern LOCKED = Pattern.compile("(?i)\\block|objectlock|worm|retention|\\bhold|immutab");
    /** The id of an object that was written while the bucket had no versioning. */
    private static final String UNVERSIONED = "null";

    private final S3Bucket bucket;
    private final String prefix;
    private final Consumer<String> warnings;
    /** The versions of each listed object, newest first, followed by its delete markers. */
    private final Map<String, List<Version>> listed = new ConcurrentHashMap<>();
    private final boolean isReader;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean listsVersions;

    private record Version(String id, long bytes, boolean isMarker) {
    }

    /**
     * The prefix is empty or ends with a slash. A reader also finds the objects that were deleted or overwritten in a
     * bucket with versioning. A backup must not, so that it uploads them again.
     */
    S3Store(final S3Bucket bucket, final String prefix, final boolean isReader, final Consumer<String> warnings) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.isReader = isReader;
        this.warnings = warnings;
        listsVersions = isReader;
    }

    /** A bucket with object lock requires the digest. Some providers refuse to overwrite a locked object. */
    @Override
    public boolean create(final String name, final byte[] content) {
        return get(name, null) == null && bucket.send("write " + name + " in " + this, s3 -> s3.putObject(
            put -> put.bucket(bucket.name).key(prefix + name).contentMD5(Md5Utils.md5AsBase64(content)),
            RequestBody.fromBytes(content)) != null, refusal -> {
                if (!REFUSALS.contains(refusal.statusCode()) || get(name, null) == null) {
                    throw refusal;
                }
                return false;
            });
    }

    @Override
    public byte[] read(final String name) {
        return read(name, Function.identity());
    }

    @Override
    public <T> T read(final String name, final Function<byte[], T> parser) {
        final List<EverbookException> damage = new ArrayList<>();
        final T current = parse(get(name, null), parser, damage);
        if (current != null) {
            return current;
        }
        for (final Version version : listsVersions ? versions(name) : List.<Version>of()) {
            final T earlier = version.isMarker || version.id == null ? null
                : parse(get(name, version.id), parser, damage);
            if (earlier != null) {
                warnOfEarlierVersion(name);
                return earlier;
            }
        }
        if (damage.isEmpty()) {
            return null;
        }
        throw damage.get(0);
    }

    private static <T> T parse(
        final byte[] content, final Function<byte[], T> parser, final List<EverbookException> damage) {
        try {
            return content == null ? null : parser.apply(content);
        } catch (final EverbookException ex) {
            damage.add(ex);
            return null;
        }
    }

    private void warnOfEarlierVersion(final String name) {
        if (!hasWarned.getAndSet(true)) {
            warnings.accept(name + " in " + this + " was deleted or overwritten, so an earlier version is used, as for"
                + " any other such object. Find the cause before the bucket's lifecycle rules expire those versions");
        }
    }

    private byte[] get(final String name, final String version) {
        return bucket.send("read " + name + " in " + this, s3 -> s3.getObjectAsBytes(
            get -> get.bucket(bucket.name).key(prefix + name).versionId(version)).asByteArrayUnsafe(),
            S3Store::nullIfAbsent);
    }

    private static <T> T nullIfAbsent(final S3Exception refusal) {
        if (refusal.statusCode() != NOT_FOUND) {
            throw refusal;
        }
        return null;
    }

    @Override
    public List<String> list(final String folder) {
        final Map<String, List<Version>> found = find(folder + '/');
        if (isReader) {
            listed.putAll(found);
        }
        return List.copyOf(found.keySet());
    }

    private List<Version> versions(final String name) {
        return listed.containsKey(name) ? listed.get(name) : find(name).getOrDefault(name, List.of());
    }

    /** A service that ignores the request for versions, or gives them no ids, seems to have none. */
    private Map<String, List<Version>> find(final String start) {
        final String action = "list " + start + " in " + this;
        final Map<String, List<Version>> found = new HashMap<>();
        if (listsVersions) {
            found.putAll(bucket.send(action, s3 -> findVersions(s3, start), this::withoutVersions));
        }
        if (found.isEmpty()) {
            bucket.send(action, s3 -> s3.listObjectsV2Paginator(list -> list.bucket(bucket.name).prefix(prefix + start))
                .contents().stream().toList()).forEach(each -> found.put(each.key().substring(prefix.length()),
                    List.of(new Version(null, Objects.requireNonNullElse(each.size(), 0L), false))));
        }
        return found;
    }

    private Map<String, List<Version>> findVersions(final S3Client s3, final String start) {
        final Map<String, List<Version>> found = new HashMap<>();
        final Function<String, List<Version>> ofKey =
            key -> found.computeIfAbsent(key.substring(prefix.length()), name -> new ArrayList<>());
        for (final ListObjectVersionsResponse page
            : s3.listObjectVersionsPaginator(list -> list.bucket(bucket.name).prefix(prefix + start))) {
            page.versions().forEach(each -> ofKey.apply(each.key())
                .add(new Version(each.versionId(), Objects.requireNonNullElse(each.size(), 0L), false)));
            page.deleteMarkers().forEach(each -> ofKey.apply(each.key()).add(new Version(each.versionId(), 0, true)));
        }
        found.values().removeIf(versions -> versions.stream().allMatch(Version::isMarker));
        found.values().forEach(versions -> versions.sort(Comparator.comparing(Version::isMarker)));
        return found.values().stream().flatMap(List::stream).anyMatch(each -> each.id == null || each.id.isEmpty())
            ? Map.of() : found;
    }

    private Map<String, List<Version>> withoutVersions(final S3Exception refusal) {
        if (!REFUSALS.contains(refusal.statusCode())) {
            throw refusal;
        }
        if ("AccessDenied".equals(refusal.awsErrorDetails().errorCode())) {
            warnings.accept("the key may not list the versions in " + this + ", so objects behind a delete marker are"
                + " not found. If the bucket has versioning, allow s3:ListBucketVersions and s3:GetObjectVersion");
        }
        listsVersions = false;
        return Map.of();
    }

    /** A delete marker frees nothing, so each version is deleted by its id. A locked object stays as it is. */
    @Override
    public Deletion delete(final String name) {
        final List<Version> versions = versions(name);
        listed.remove(name);
        if (versions.size() == 1 && (versions.get(0).id == null || versions.get(0).id.equals(UNVERSIONED))) {
            return deleteUnversioned(name, versions.get(0));
        }
        return deleteVersions(name, versions);
    }

    /** A bucket without versioning needs no right to delete versions, so a plain request is tried first. */
    private Deletion deleteUnversioned(final String name, final Version object) {
        return bucket.send("delete " + name + " in " + this, s3 -> {
            final DeleteObjectResponse response = s3.deleteObject(it -> it.bucket(bucket.name).key(prefix + name));
            if (!Boolean.TRUE.equals(response.deleteMarker())) {
                return new Deletion(true, object.bytes, null);
            }
            return object.id == null
                ? new Deletion(true, 0, "delete markers only hide them, because their versions cannot be listed")
                : deleteVersions(name, versions(name));
        }, refusal -> LOCKED.matcher(S3Bucket.describe(refusal)).find() ? refused(refusal) : gone(refusal));
    }

    private Deletion deleteVersions(final String name, final List<Version> versions) {
        long freed = 0;
        for (final Version version : versions) {
            final Deletion one = bucket.send("delete " + name + " in " + this, s3 -> {
                s3.deleteObject(it -> it.bucket(bucket.name).key(prefix + name).versionId(version.id));
                return new Deletion(true, version.bytes, null);
            }, S3Store::refused);
            if (!one.isGone()) {
                return new Deletion(false, freed, one.obstacle());
            }
            freed += one.freedBytes();
        }
        return new Deletion(true, freed, null);
    }

    private static Deletion refused(final S3Exception refusal) {
        return refusal.statusCode() == NOT_FOUND || !REFUSALS.contains(refusal.statusCode()) ? gone(refusal)
            : new Deletion(false, 0, "the service refuses to delete them (" + S3Bucket.describe(refusal) + ")");
    }

    private static Deletion gone(final S3Exception refusal) {
        nullIfAbsent(refusal);
        return new Deletion(true, 0, null);
    }

    @Override
    public ObjectStore withVersions(final Consumer<String> versionWarnings) {
        return new S3Store(bucket, prefix, true, versionWarnings);
    }

    @Override
    public String toString() {
        return "s3://" + bucket.name + '/' + prefix;
    }
}
