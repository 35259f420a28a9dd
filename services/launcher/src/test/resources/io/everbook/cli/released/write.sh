#!/usr/bin/env bash
# write.sh JAR NAME: runs the release in JAR (its everbook.jar), and stores the data that it writes as NAME.zip in this
# directory. ReleasedDataTest opens every such archive. Never write the archive of a published release again.
set -euo pipefail

[[ $# -eq 2 && -r $1 ]] || { echo "usage: write.sh JAR NAME" >&2; exit 2; }
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
pom=${here%/services/*}/pom.xml

flags=(-Dchronicle.analytics.disable=true -Dchronicle.announcer.disable=true)
for kind in opens exports; do
    read -ra packages < <(sed -n "s:.*<jvm\.$kind>\(.*\)</jvm\.$kind>.*:\1:p" "$pom")
    for package in "${packages[@]}"; do
        flags+=("--add-$kind=$package=ALL-UNNAMED")
    done
done

jar=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
# The credentials are those of the operator in ReleasedData, for "upgrade commit".
EVERBOOK_CREDENTIALS=1:released EVERBOOK_SESSION=1 java -XX:TieredStopAtLevel=1 "${flags[@]}" -cp "$jar" \
    "${here%/resources/*}/java/io/everbook/cli/released/ReleasedData.java" "$here/$2.zip"
