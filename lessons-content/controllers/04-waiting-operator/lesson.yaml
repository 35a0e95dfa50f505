id: waiting-operator
track: controllers
level: 2
minutes: 9
prerequisites: [first-look]
concepts: [operator, custom resources, reconciliation, quorum]
skills: [custom-resources]
teaches: { terms: [etcd, operator] }
needs: { commands: [kubectl get, kubectl -l, kubectl logs, kubectl edit, kubectl delete], terms: [controller, kubectl, pod, Deployment, event] }
certs: [CKA/operators, CKAD/custom-resources]
mode: fix
sources:
  - "talk 15: Etcd operator"
  - "opensearch-project/opensearch-k8s-operator#1535"
world:
  cluster: small
  settle: 15s
  breaks:
    - { at: 0s, run: "kubectl apply -f /usr/share/doc/etcd-operator/examples/operator.yaml" }
    - { at: 5s, run: "kubectl apply -f /usr/share/doc/etcd-operator/examples/cluster.yaml" }
    - { at: 60s, clock: "10:15", run: "kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"version\":\"3.6.80\"}}'" }
    - { at: 100s, run: "true" }
picture: [etcdcluster/db, pods/app=etcd]
marks: { at: etcdcluster/db, en: version 3.6.80 has no image, es: la versión 3.6.80 no tiene imagen }
changeLog:
  - { en: "10:15 db: upgrade from etcd 3.5 to 3.6 started, through its operator", es: "10:15 db: empieza el paso de etcd 3.5 a 3.6, mediante su operador" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [image, room, quorum], answer: image, evidence: ["v3.6.80", "ErrImagePull", "ImagePullBackOff"], observeAt: fix } }
  - { id: predict, ask: { options: [itself, nothing, lost], answer: nothing, observeAt: fix, testedBy: [{ object: { target: etcdcluster/db, path: spec.version, equals: "3.6.8" } }] } }
  - { id: fix, goals: [members] }
  - { id: debrief }
goals:
  members:
    podsReady: { selector: app=etcd, count: 3, owned: true }
    and:
      - { like: { target: etcdcluster/db, has: { spec: { version: { $not: 3.6.80 } } } } }
    stableFor: 20s
hints:
  - { when: { notRun: "logs" }, say: log }
  - { when: { notRun: "3.6.8" }, say: version, until: { object: { target: etcdcluster/db, path: spec.version, equals: "3.6.80" }, met: false } }
  - { say: pod }
  - { say: command }
solutions:
  - - "kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"version\":\"3.6.8\"}}'"
    - "kubectl delete pod -l app=etcd --field-selector=status.phase=Pending"
    - "sleep 60"
  - - "kubectl set image $(kubectl get pod -l app=etcd --field-selector=status.phase=Pending -o name) etcd=quay.io/coreos/etcd:v3.6.8"
    - "kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"version\":\"3.6.8\"}}'"
    - "sleep 60"
weak:
  - say: back
    when: [{ like: { target: etcdcluster/db, has: { spec: { version: { $has: "3.5." } } } } }]
    run:
      - "kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"version\":\"3.5.24\"}}'"
      - "kubectl delete pod -l app=etcd --field-selector=status.phase=Pending"
      - "sleep 60"
decoys:
  - ["kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"version\":\"3.6.8\"}}'"]
  - ["kubectl delete pod -l app=etcd --field-selector=status.phase=Pending"]
  - ["kubectl rollout restart deployment etcd-operator"]
  - ["kubectl patch etcdcluster db --type=merge -p '{\"spec\":{\"size\":5}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
