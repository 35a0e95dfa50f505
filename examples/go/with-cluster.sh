#!/bin/sh
# with-cluster.sh CLUSTER COMMAND…: runs a command against a new simulated cluster. CLUSTER is a name or the path of a cluster file.
# With `go test -exec`, each package gets a cluster of its own.
set -eu
cluster=${1:?usage: with-cluster.sh CLUSTER COMMAND…}
shift
folder=$(mktemp -d)
export KUBECONFIG="$folder/kubeconfig" USE_EXISTING_CLUSTER=true

mkfifo "$folder/in" "$folder/out"
k8s-descompuesto serve --json --cluster "$cluster" --kubeconfig "$KUBECONFIG" <"$folder/in" >"$folder/out" &
exec 3>"$folder/in" 4<"$folder/out"
# `serve` ends when its standard input closes, so it also ends if this script is killed.
trap 'exec 3>&-; wait; rm -rf "$folder"' EXIT
# It prints one line when the cluster is ready.
read -r _ <&4

"$@" 3>&- 4<&-
