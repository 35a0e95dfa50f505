# The questions that scheduler.sh asks the API server. You need not change them.
# A function that cannot reach the API server prints nothing, and fails.
set -o pipefail

# jq: the CPU that a pod requests, in thousandths of a core
JQ_CPU='def milli: if endswith("m") then .[:-1] | tonumber else tonumber * 1000 | round end;
     def cpu: [.spec.containers[].resources.requests.cpu // "0" | milli] | add;'

# The pods without a node:  POD CPU SELECTOR
waiting() {
  kubectl get pods --field-selector spec.nodeName= -o json | jq -r "$JQ_CPU"'
    .items[] | (.spec.nodeSelector // {} | to_entries | map("\(.key)=\(.value)") | join(",")) as $selector
    | "\(.metadata.name) \(cpu) \($selector)"'
}

# The nodes, or those with the labels in $1:  NODE READY CORDONED TAINTS CPU
nodes() {
  kubectl get nodes -l "$1" -o json | jq -r "$JQ_CPU"'
    .items[] | any(.status.conditions[]?; .type == "Ready" and .status == "True") as $ready
    | ([.spec.taints[]? | select(.effect != "PreferNoSchedule")] | length) as $taints
    | "\(.metadata.name) \($ready) \(.spec.unschedulable // false) \($taints) \(.status.allocatable.cpu | milli)"'
}

# A line for each pod that has a node and has not ended:  NODE CPU
placed() {
  kubectl get pods --all-namespaces -o json | jq -r "$JQ_CPU"'
    .items[] | select(.spec.nodeName and .status.phase != "Succeeded" and .status.phase != "Failed")
    | "\(.spec.nodeName) \(cpu)"'
}

# Leaves an event that kubectl describe shows:  complain POD MESSAGE
complain() {
  kubectl get pod "$1" -o json | jq --arg message "$2" '{
    apiVersion: "v1", kind: "Event", metadata: {name: "\(.metadata.name).\(.metadata.uid)"},
    involvedObject: ({apiVersion, kind} + (.metadata | {namespace, name, uid})),
    type: "Warning", reason: "FailedScheduling", message: $message, source: {component: "scheduler.sh"}
  }' | kubectl apply -f - > /dev/null
}
