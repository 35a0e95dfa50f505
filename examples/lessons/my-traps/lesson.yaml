# Traps for your own operator. Copy this file into the operator's folder, change the four places marked CHANGE, and run:
#   k8s-descompuesto try my-traps --lessons . --run bin/manager
# The operator gets an administrator's kubeconfig. No webhook is registered, so switch its webhook server off.
# The operator of this example copies each Notice to a ConfigMap in kube-public, and removes it with a finalizer.
id: my-traps
world:
  # Pods of any image start, and pass their probes.
  cluster: "images: { '*': {} }"
  # CHANGE 1: your CRDs and one sample object, relative to this file.
  files: [config/crd/bases/example.com_notices.yaml, config/samples/notice.yaml]
project:
  needsRun: true
  start: |
    kubectl apply --server-side -f config/crd/bases
    kubectl wait --for condition=established crd --all
  functions: |
    # CHANGE 2: the sample, its kind, and the kinds that your operator writes.
    sample=config/samples/notice.yaml kind=notice written=configmaps

    # CHANGE 3: the checks. Each gets the name of an object, and every line must succeed.
    ready() {
      test "$(kubectl get configmap "$1" -n kube-public -o jsonpath='{.data.text}')" = 'Closed on Monday'
      test "$(kubectl get notice "$1" -o jsonpath='{.status.published}')" = true
    }
    cleaned() {
      absent notice "$1"
      absent configmap "$1" -n kube-public
    }

    absent() {
      left=$(kubectl get "$@" --ignore-not-found -o name)
      test -z "$left" || { echo "$left is still there" >&2; return 1; }
    }
    create() {
      kubectl create -f $sample --dry-run=client -o json | jq --arg name "$1" '.metadata.name = $name' | kubectl create -f -
    }
    delete() { kubectl delete $kind "$1" --wait=false; }
    # Repeats a check for 40 s. It avoids `if`, below which bash would ignore all lines of the check but the last.
    soon() {
      for second in $(seq 40); do
        set +e; (set -e; "$@") > /dev/null 2> /tmp/error; status=$?; set -e
        test $status != 0 || return 0
        sleep 1
      done
      echo "After 40 s, \"$*\" still fails. $(tail -n 1 /tmp/error)" >&2
      return 1
    }
    lifecycle() { create "$1"; soon ready "$1"; delete "$1"; soon cleaned "$1"; }
    versions() {
      kubectl get $kind,$written -A -o json | jq -r '.items[] | "\(.kind)/\(.metadata.name) \(.metadata.resourceVersion)"'
    }
steps:
  - id: plain
    stage:
      title: An object is created and deleted
      trial:
        - { run: lifecycle plain, within: 2m }
  - id: rest
    stage:
      title: Nothing changes at rest
      trial:
        - { run: create rest; soon ready rest, wait: 3s }
        - { run: versions > /tmp/before, wait: 10s }
        # The script prints the objects whose versions differ.
        - run: versions > /tmp/after; sort /tmp/before /tmp/after | uniq -u; cmp -s /tmp/before /tmp/after
          keep: object others
          failure: Nothing was wrong, and <object> changed.
  - id: kills
    stage:
      title: It is killed after each write of creation and deletion
      trial:
        - { killAfterWrites: 50, run: lifecycle kill-<round>, within: 2m }
  - id: writes
    stage:
      title: Each write fails once
      trial:
        - { failWrites: 50, run: create new-<round>, until: ready new-<round> }
        # Each round deletes another object. Raise both numbers if a deletion takes more than five kinds of writes.
        - { run: 'for n in $(seq 5); do create old-$n; soon ready old-$n; done', within: 4m }
        - { failWrites: 5, run: delete old-<round>, until: cleaned old-<round> }
  - id: reads
    stage:
      title: Each read fails once
      trial:
        - { failReads: 50, run: lifecycle read-<round>, within: 2m }
        # An operator with a cache reads only when it starts.
        - { failReads: 50, run: create start-<round>, program: { do: kill }, until: ready start-<round> }
  - id: late
    stage:
      title: Its cache is behind
      trial:
        # CHANGE 4: a resource that your operator both watches and writes.
        - lateWatch: { resource: configmaps, by: 3s }
          # The second object is deleted before the cache has seen what was created for it.
          run: lifecycle slow; create quick; sleep 1; delete quick; sleep 5; soon cleaned quick
          within: 3m
