id: lost-key
track: apiserver
level: 3
minutes: 12
prerequisites: [right-password, static-pod-typo]
concepts: [encryption at rest, Secret, etcd, kube-apiserver]
skills: [hardening]
teaches: { commands: [etcdctl get, ssh, crictl ps, crictl stop, kubectl replace], terms: [etcd] }
needs: { commands: [kubectl get, nano, kubectl -o], terms: [API server, kubectl, Secret] }
certs: [CKS/secrets, CKA/components]
mode: fix
sources:
  - "kubernetes/kubernetes#66844"
  - "kubernetes/kubernetes#60345"
world:
  cluster: single
  files: [encryption.yaml]
  clock: "Mon 08:50"
  breaks:
    - { at: 2s, run: "scp encryption.yaml cp-1:/etc/kubernetes/pki/; rm encryption.yaml; ssh cp-1 'sed -i \"s,- kube-apiserver$,&\\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml,\" /etc/kubernetes/manifests/kube-apiserver.yaml'" }
    - { at: 40s, clock: "Mon 09:00", run: "kubectl create secret generic database --from-literal=password=tulip; kubectl create secret generic mail --from-literal=password=daisy" }
    - { at: 45s, clock: "Tue 02:00", run: "ssh cp-1 'mkdir -p /var/backups; cp /etc/kubernetes/pki/encryption.yaml /var/backups/'" }
    - { at: 50s, clock: "Tue 09:00", run: "ssh cp-1 'sed -i -e s/key1/key2/ -e s/bGVzc29uLWtleS1vbmUuLg==/bGVzc29uLWtleS10d28uLg==/ /etc/kubernetes/pki/encryption.yaml; crictl stop $(crictl ps -q --name kube-apiserver)'" }
    - { at: 80s, clock: "Tue 09:10", run: "kubectl create secret generic payments --from-literal=password=poppy" }
    - { at: 85s, clock: "Tue 09:30" }
picture: [control-plane]
marks:
  - { at: cp-1/kube-apiserver, goal: readable, en: lacks key1 for old Secrets, es: falta key1 para descifrar }
  - { at: etcd, goal: rotated, en: older Secrets still use key1, es: los Secrets viejos aún usan key1 }
changeLog:
  - { en: "Tue 02:00 nightly backup of the configuration to /var/backups on cp-1", es: "mar 02:00 copia nocturna de la configuración en /var/backups de cp-1" }
  - { en: "Tue 09:00 yearly change of the key that encrypts Secrets", es: "mar 09:00 cambio anual de la clave que cifra los Secrets" }
  - { en: "Tue 09:10 new Secret: payments", es: "mar 09:10 Secret nuevo: payments" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: stored }
  - { id: config }
  - { id: suspect, ask: { options: [damaged, missing, rights], answer: missing, evidence: ["k8s:enc:aescbc:v1:key1"] } }
  - id: fix
    goals: [readable]
    solution:
      - "ssh cp-1 'sed -i \"/identity/i\\\\            - {name: key1, secret: bGVzc29uLWtleS1vbmUuLg==}\" /etc/kubernetes/pki/encryption.yaml'"
      - "ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"
      - "sleep 30"
    decoys:
      - ["ssh cp-1 'cp /var/backups/encryption.yaml /etc/kubernetes/pki/; crictl stop $(crictl ps -q --name kube-apiserver)'"]
      - ["ssh cp-1 sed -i /encryption-provider-config/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
      - ["ssh cp-1 'sed -i s/key2/key1/ /etc/kubernetes/pki/encryption.yaml; crictl stop $(crictl ps -q --name kube-apiserver)'"]
      - ["ssh cp-1 etcdctl del /registry/secrets/default/ --prefix"]
  - { id: rotate, goals: [rotated] }
  - { id: debrief }
goals:
  readable:
    answers: /api/v1/secrets
    and: &contents
      - { object: { target: secret/database, path: data.password, equals: dHVsaXA= } }
      - { object: { target: secret/mail, path: data.password, equals: ZGFpc3k= } }
      - { object: { target: secret/payments, path: data.password, equals: cG9wcHk= } }
  rotated:
    encrypted: { keys: /registry/secrets/, prefix: "k8s:enc:aescbc:v1:key2:" }
    and: *contents
hints:
  - { when: { file: { host: cp-1, path: /etc/kubernetes/pki/encryption.yaml, has: key2 }, met: false }, say: both, goals: [readable] }
  - { say: backup, goals: [readable] }
  - { say: list, goals: [readable] }
  - { say: restart, goals: [readable] }
  - { say: first, goals: [rotated] }
  - { say: rewrite, goals: [rotated] }
solutions:
  - ["kubectl get secrets -A -o json | kubectl replace -f -"]
  - ["kubectl annotate secrets -A --all key=key2"]
decoys:
  - ["ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'"]
  - ["kubectl get secrets -A -o yaml"]
  - ["kubectl delete secret database mail"]
presenter: { notes: false, checkpoints: [look, suspect, fix] }
