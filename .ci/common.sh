# shellcheck shell=bash
# Shared by .ci/run and .ci/nightly: the tools, the counting of checks, and the closing line.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

data=${EVERBOOK_DATA:-$PWD/../shared/data}
released_jar=${EVERBOOK_RELEASED:-$PWD/../shared/released/0c799e4/everbook.jar}
releases=$(dirname "$(dirname "$released_jar")")
built_jar=replication/target/everbook.jar
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
passed=0
failures=()
skips=()

section() {
    printf '\n=== %s  [%d:%02d]\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# Runs a command as one check. A failure does not stop the checks that follow.
check() {
    local name=$1
    shift
    section "$name"
    if "$@"; then
        passed=$((passed + 1))
    else
        echo "FAILED with exit code $?: $name"
        failures+=("$name")
    fi
}

skip() {
    skips+=("$1: $2")
}

# Runs a check if the file that it needs is there, and counts it as skipped otherwise.
check_with() {
    local file=$1
    shift
    if [[ -r $file ]]; then
        check "$@"
    else
        skip "$1" "$file is missing"
    fi
}

# Checks this build against the data, the programs and the gateways of the releases with the given jars.
check_releases() {
    local script=$releases/check.sh commits
    mapfile -t commits < <(dirname "$@" | sed 's,.*/,,')
    check_with "$script" "the data and programs of ${commits[*]}" "$script" "$built_jar" "${commits[@]}"
    check_with "$script" "the gateway's responses against those of ${commits[*]}" .ci/wire/run "$built_jar" "$@"
}

finish() {
    section "result"
    [[ ${#skips[@]} -eq 0 ]] || printf 'SKIPPED: %s\n' "${skips[@]}"
    [[ ${#failures[@]} -eq 0 ]] || printf 'FAILED: %s\n' "${failures[@]}"
    printf '%d passed, %d failed, %d skipped\n' "$passed" "${#failures[@]}" "${#skips[@]}"
    exit $((${#failures[@]} > 0))
}

as_root() {
    if [[ $(id -u) -eq 0 ]]; then
        "$@"
    else
        sudo "$@"
    fi
}

install_packages() {
    as_root apt-get -q update
    as_root apt-get -q install -y --no-install-recommends "$@"
}

install_tools() {
    local packages=()
    command -v javac >/dev/null || [[ -x ${JAVA_HOME:-}/bin/javac ]] || packages+=(openjdk-17-jdk-headless)
    command -v mvn >/dev/null || packages+=(maven)
    command -v nsenter >/dev/null || packages+=(util-linux)
    command -v ip >/dev/null || [[ -x /sbin/ip ]] || packages+=(iproute2)
    command -v nft >/dev/null || [[ -x /usr/sbin/nft ]] || packages+=(nftables)
    command -v wg >/dev/null || packages+=(wireguard-tools)
    command -v wireguard-go >/dev/null || packages+=(wireguard-go)
    command -v curl >/dev/null || packages+=(curl)
    command -v openssl >/dev/null || packages+=(openssl)
    command -v g++ >/dev/null && [[ -r /usr/include/openssl/evp.h ]] || packages+=(g++ libssl-dev)
    command -v tshark >/dev/null || packages+=(tshark)
    command -v chromium >/dev/null || packages+=(chromium)
    command -v promtool >/dev/null || packages+=(prometheus)
    [[ -x /usr/sbin/nginx && -e /usr/lib/nginx/modules/ngx_stream_module.so ]] || packages+=(nginx-light libnginx-mod-stream)
    compgen -G "/usr/lib/postgresql/*/bin/initdb" >/dev/null || packages+=(postgresql)
    [[ -x /usr/sbin/pgbouncer ]] || packages+=(pgbouncer)
    command -v unzip >/dev/null || packages+=(unzip)
    command -v jq >/dev/null || packages+=(jq)
    command -v npm >/dev/null || packages+=(npm)
    command -v mkfs.ext4 >/dev/null || [[ -x /sbin/mkfs.ext4 ]] || packages+=(e2fsprogs)
    if [[ ${#packages[@]} -gt 0 ]]; then
        install_packages "${packages[@]}"
    fi
}

# The home of a JDK of that major version, if one is installed where Debian or a hosted runner puts it.
jdk() {
    local version=$1 named home
    named=JAVA_HOME_${version}_X64
    for home in "${!named:-}" /usr/lib/jvm/*"$version"*; do
        if [[ -x $home/bin/javac ]] && grep -qs "^JAVA_VERSION=\"$version" "$home/release"; then
            echo "$home"
            return
        fi
    done
}

prepare() {
    section "tools"
    install_tools
    jdk17=$(jdk 17)
    jdk25=$(jdk 25)
    export JAVA_HOME=${jdk17:-${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")}}
    mvn -version
}

maven_tests() {
    reporting_tests mvn -B -ntp verify "$@"
}

# Runs a Maven command, lists the ten slowest classes, and counts the tests that skipped themselves.
# The whole output stays in $work/maven.log.
reporting_tests() {
    local status=0 line
    find . -path '*/target/surefire-reports/*' -delete
    "$@" 2>&1 | sed -u 's/\x1b\[[0-9;]*m//g' | tee "$work/maven.log" || status=$?
    echo "The ten slowest test classes:"
    sed -n 's/.*Time elapsed: \([0-9.,]*\) s.* -- in \(.*\)/\1 s \2/p' "$work/maven.log" | sort -rn | sed -n 1,10p
    while IFS= read -r line; do
        skips+=("$line")
    done < <(skipped_tests)
    return $status
}

skipped_tests() {
    find . -path '*/target/surefire-reports/TEST-*.xml' -exec awk -F'"' '
        /<testcase / { test = $4 "." $2 }
        /<skipped/ {
            reason = $0
            if (!sub(/.*message="/, "", reason)) sub(/.*CDATA\[/, "", reason)
            sub(/" *(type=.*|\/>)$/, "", reason)
            print test ": " reason
        }' {} +
}

# Runs a command of Everbook as root within a timeout in seconds, and leaves its JSON report in $work/report.
# The exit code is ignored, because it combines correctness and timing; the callers check the report.
report_of() {
    local seconds=$1
    shift
    as_root timeout "$seconds" env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" \
        ${EVERBOOK_RELEASED:+"EVERBOOK_RELEASED=$EVERBOOK_RELEASED"} ./everbook "$@" --json | tail -n 1 >"$work/report" || true
    cat "$work/report"
}

# Succeeds if the last report satisfies a jq condition.
report_shows() {
    [[ -s $work/report ]] && jq -e "$1" "$work/report" >/dev/null
}

# Prints what the sites of the last report logged about their elections, because a runner does not keep the files.
print_elections() {
    as_root grep -rE --include='*.err' 'election|consensus module|heartbeat|hands over' "$(jq -r .files "$work/report")/logs" |
        sed 's,^[^:]*/,,' | sort -s -k2,2
}

# Random faults for some minutes from a seed. Fails on any safety violation and on an outage above 5 s; never retries.
random_faults() {
    local line
    report_of $(($1 * 300 + 600)) verify --minutes "$1" --seed "$2"
    while IFS= read -r line; do
        skips+=("random faults: $line")
    done < <(jq -r '.figures // {} | to_entries[] | select(.key | test("^NOT? ")) | "\(.key): \(.value)"' "$work/report")
    report_shows '.correctness == "VALID" and .longestOutageMs <= 5000 and .faultsInFlight > 0' && return
    print_elections
    # The cause comes last, because a runner may keep only the end of the output.
    jq '{correctness, longestOutageMs, faultsInFlight, failures}' "$work/report"
    return 1
}
