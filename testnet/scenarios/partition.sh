#!/usr/bin/env bash
# Splits a network, publishes on both sides, heals it, and checks that each side gets the other's entry.
set -euo pipefail
cd "$(dirname "$0")/../.."

# A folder of its own leaves your other testnet alone.
work=$(mktemp -d)
export KREISNETZ_TESTNET_DIR=$work/net
trap 'cargo testnet down; rm -r "$work"' EXIT
# The file's name becomes the entry's slug.
printf 'kind = "offer"\ntitle = "Beratung"\n' >"$work/beratung.toml"

cargo testnet up --nodes 4
cargo testnet partition uelzen luechow-dannenberg
for county in uelzen coesfeld; do
    cargo testnet exec $county -- publish "$work/beratung.toml" --yes
done

cargo testnet wait uelzen luechow-dannenberg
cargo testnet exec luechow-dannenberg -- show uelzen/beratung
if cargo testnet exec luechow-dannenberg -- show coesfeld/beratung || cargo testnet wait --timeout 0; then
    echo "error: an entry has crossed the partition" >&2
    exit 1
fi

cargo testnet heal
cargo testnet wait
cargo testnet exec luechow-dannenberg -- show coesfeld/beratung
cargo testnet exec coesfeld -- show uelzen/beratung
