id: etcd-full
track: etcd
level: 2
minutes: 10
prerequisites: [first-look]
concepts: [etcd, revisions, compaction, defragmentation, quota]
skills: [etcd]
teaches: { commands: [ssh, etcdctl alarm, etcdctl endpoint, etcdctl get, etcdctl compaction] }
needs: { commands: [kubectl get, kubectl scale], terms: [Deployment, kubectl, pod, control plane, API server] }
certs: [CKA/life-cycle, CKA/components]
mode: symptom
sources:
  - "talk 9: Multiversion"
  - "kubernetes/kops#4005"
world:
  cluster: small
  manifests: [web.yaml]
  breaks:
    - { at: 0s, fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/etcd.yaml, find: "    - --snapshot-count", replace: "    - --quota-backend-bytes=8388608\n    - --snapshot-count" }
    - { at: 45s, clock: "Mon 09:00", run: "seq 60000 > catalog; seq 5000 > prices; seq 700 > stock; for name in catalog prices stock; do kubectl create configmap $name --from-file=$name; rm $name; done" }
    - { at: 46s, clock: "Tue 11:20", run: "stamp() { for run in $(seq $2); do kubectl annotate configmap $1 --overwrite exporter-run=$run || break; done; }; stamp catalog 21; stamp prices 4; stamp stock 60" }
picture: [control-plane]
marks: { at: etcd, en: old revisions fill its quota, es: lleno de revisiones viejas }
changeLog:
  - { en: "Monday: the exporter now records each run in the ConfigMap catalog", es: "lunes: el exporter ahora anota cada ejecución en el ConfigMap catalog" }
  - { en: "Tuesday, 11:20: deployments start to fail", es: "martes, 11:20: empiezan a fallar los despliegues" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [writable] }
  - { id: debrief }
goals:
  writable: { apiWritable: true, stableFor: 30s }
hints:
  - { say: where }
  - { say: history }
  - { say: revision }
  - { say: order }
  - { say: command }
solutions:
  - - ssh cp-1 etcdctl compaction $(ssh cp-1 etcdctl endpoint status -w json | grep -oE '"revision":[0-9]+' | grep -oE '[0-9]+')
    - ssh cp-1 etcdctl defrag
    - ssh cp-1 etcdctl alarm disarm
  - - ssh cp-1 'etcdctl compaction --physical $(etcdctl endpoint status -w fields | grep Revision | cut -d " " -f 3); etcdctl defrag --cluster; etcdctl alarm disarm'
weak:
  - say: bigger
    when: [{ file: { host: cp-1, path: /etc/kubernetes/manifests/etcd.yaml, has: "=8388608\n" }, met: false }, { notRun: defrag }]
    run:
      - ssh cp-1 sed -i s/8388608/8589934592/ /etc/kubernetes/manifests/etcd.yaml
      - sleep 40
      - ssh cp-1 etcdctl alarm disarm
  - say: lost
    when: [{ exists: configmap/catalog, met: false }]
    run:
      - "kubectl delete configmap catalog"
      - "ssh cp-1 'etcdctl compaction --physical $(etcdctl endpoint status -w fields | grep Revision | cut -d \" \" -f 3); etcdctl defrag; etcdctl alarm disarm'"
decoys:
  - ["ssh cp-1 etcdctl alarm disarm"]
  - ["ssh cp-1 etcdctl defrag", "ssh cp-1 etcdctl alarm disarm"]
  - ["kubectl delete configmap catalog", "ssh cp-1 etcdctl alarm disarm"]
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name etcd)'"]
  - - ssh cp-1 etcdctl compaction $(ssh cp-1 etcdctl endpoint status -w json | grep -oE '"revision":[0-9]+' | grep -oE '[0-9]+')
    - ssh cp-1 etcdctl alarm disarm
presenter: { notes: true, checkpoints: [look, fix] }
