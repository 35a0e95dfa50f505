#!/bin/bash
source ./tools.sh

assign() {
  kubectl create -f - > /dev/null <<END && echo "$1 -> $2"
apiVersion: v1
kind: Binding
metadata: {name: $1}
target: {kind: Node, name: $2}
END
}

# The node of each pod that has the same owner as this one
siblings() {
  kubectl get pods -o json | jq -r --arg pod "$pod" '
    (.items[].metadata | select(.name == $pod) | .ownerReferences[0].uid // empty) as $owner
    | .items[] | select(.metadata.ownerReferences[0].uid == $owner) | .spec.nodeName'
}

fitting() {
  nodes "$selector" | while read -r node ready cordoned taints size; do
    [ "$ready" = true ] || continue
    [ "$cordoned" = false ] || continue
    [ "$taints" = 0 ] || continue
    taken=$(awk -v node="$node" '$1 == node { sum += $2 } END { print sum + 0 }' placed.txt)
    left=$((size - taken - cpu))
    [ "$left" -ge 0 ] || continue
    echo "$(grep -c -x "$node" siblings.txt) $left $node"
  done
}

while true; do
  sleep 1
  placed > placed.txt || continue
  waiting | while read -r pod cpu selector; do
    siblings > siblings.txt || continue
    node=$(fitting | sort -k1,1n -k2,2nr | head -n 1 | cut -d ' ' -f 3)
    if [ -n "$node" ]; then
      assign "$pod" "$node" && echo "$node $cpu" >> placed.txt
    else
      complain "$pod" "no node fits"
    fi
  done
done
