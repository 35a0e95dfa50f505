id: leaked-secrets
track: etcd
level: 3
minutes: 10
prerequisites: [api-crashloop, rbac-forbidden]
concepts: [client certificates, Secrets in etcd, trusted-ca-file]
skills: [hardening]
teaches: { commands: [etcdctl get, ssh], terms: [etcd, certificate] }
needs: { commands: [kubectl get, kubectl -n, kubectl auth, nano, kubectl edit], terms: [kubectl, pod, RBAC, Secret, ServiceAccount, API server, node, manifest, namespace] }
certs: [CKS/cis-benchmark, CKS/secrets, CKA/components]
mode: fix
sources:
  - "talk 3: HTTP"
  - "talk 5: Auth Client Certificates"
  - "thenewstack.io/heres-why-you-should-secure-your-etcd-deployment: 2,284 open etcds"
world:
  cluster: small
  manifests: [quiz.yaml]
  breaks:
    - { at: 2s, clock: "Mon 16:00", run: "ssh cp-1 sed -i -e s/--client-cert-auth=true/--client-cert-auth=false/ -e /--trusted-ca-file/d /etc/kubernetes/manifests/etcd.yaml" }
    - { at: 50s, clock: "Thu 21:40" }
picture: [none]
marks: { at: cp-1/etcd, en: etcd asks for no certificate, es: etcd no pide certificado }
changeLog:
  - { en: "Mon 16:00 backups: the new script works at last", es: "lun 16:00 copias de seguridad: el nuevo script por fin funciona" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [locked, hash, plain], answer: plain, observeAt: read, shownBy: ["the platypus"] } }
  - { id: read }
  - { id: who, ask: { options: [rights, guess, store, network], answer: store, evidence: ["/registry/secrets/quiz/final"], observeAt: fix } }
  - { id: flags }
  - { id: fix, goals: [shut, writable] }
  - { id: debrief }
goals:
  shut:
    setting: { of: cp-1/etcd, name: --trusted-ca-file, equals: /etc/kubernetes/pki/etcd/ca.crt }
    and:
      - { exists: secret/quiz/final }
    stableFor: 5s
  writable: { apiWritable: true, stableFor: 5s }
hints:
  - { when: { run: "client-cert-auth=true" }, say: whom, goals: [shut] }
  - { when: { notRun: "etcd.yaml" }, say: manifest, goals: [shut] }
  - { say: compare, goals: [shut] }
  - { say: lines, goals: [shut] }
solutions:
  - - "ssh cp-1 \"sed -i -e s/--client-cert-auth=false/--client-cert-auth=true/ -e 's#^    - --snapshot-count.*#&\\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt#' /etc/kubernetes/manifests/etcd.yaml\""
    - "sleep 60"
    - "kubectl create secret generic final -n quiz --from-literal=answer='the axolotl' --dry-run=client -o yaml | kubectl apply -f -"
weak:
  - say: known
    keepsOpen: shut
    when: [{ object: { target: secret/quiz/final, path: data.answer, equals: "dGhlIHBsYXR5cHVz" } }]
    run:
      - "ssh cp-1 \"sed -i -e s/--client-cert-auth=false/--client-cert-auth=true/ -e 's#^    - --snapshot-count.*#&\\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt#' /etc/kubernetes/manifests/etcd.yaml\""
      - "sleep 60"
decoys:
  - ["kubectl delete secret final -n quiz"]
  - ["ssh cp-1 sed -i s/--client-cert-auth=false/--client-cert-auth=true/ /etc/kubernetes/manifests/etcd.yaml"]
  - ["kubectl create secret generic final -n quiz --from-literal=answer='the axolotl' --dry-run=client -o yaml | kubectl apply -f -"]
presenter: { notes: true, checkpoints: [look, read, fix] }
