id: no-effect
track: kubelet
level: 2
minutes: 8
prerequisites: [static-pod-typo]
concepts: [static pods, kubelet, kube-apiserver, NodePort]
skills: [static-pods]
teaches: { commands: [ssh] }
needs: { commands: [kubectl apply, kubectl get, kubectl -n, kubectl -o], terms: [API server, kubectl, manifest, node, Service] }
certs: [CKA/components]
mode: symptom
sources:
  - "openshift/machine-config-operator#1074"
  - "kubernetes/website#54427"
world:
  cluster: single
  manifests: [tickets.yaml]
  files: [service.yaml]
  breaks:
    - { at: 5s, clock: "10:05", run: "ssh cp-1 cp /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-apiserver.yaml.bak" }
    - { at: 40s, clock: "10:10", run: "ssh cp-1 'sed -i \"s/- kube-apiserver$/&\\n    - --service-node-port-range=8000-32767/\" /etc/kubernetes/manifests/kube-apiserver.yaml'" }
    - { at: 100s, clock: "10:40" }
picture: [laptop, service/tickets]
marks: { at: cp-1/kube-apiserver, en: .bak overrides its manifest, es: un .bak anula su manifiesto }
changeLog:
  - { en: "10:10 API server: node ports from 8000 allowed, with the usual precautions", es: "10:10 API server: node ports permitidos desde 8000, con las precauciones habituales" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [tickets] }
  - { id: debrief }
goals:
  tickets:
    reach: { from: laptop, to: "http://node-1:8080/", says: nginx }
    and: [{ like: { target: service/tickets, has: { spec: { ports: [{ nodePort: 8080 }] } } } }]
hints:
  - { when: { run: "delete pod" }, say: mirror }
  - { say: running }
  - { say: directory, until: { exists: service/tickets } }
  - { say: files, until: { exists: service/tickets } }
  - { say: move, until: { exists: service/tickets } }
solutions:
  - - "ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml.bak /root/"
    - "sleep 30"
    - "kubectl apply -f service.yaml"
  - - "ssh cp-1 'cd /etc/kubernetes/manifests; mv kube-apiserver.yaml.bak .kube-apiserver.yaml.bak'"
    - "sleep 30"
    - "kubectl apply -f service.yaml"
weak:
  - say: both
    when: [{ file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml.bak, has: "service-node-port-range" } }]
    run:
      - "ssh cp-1 'cd /etc/kubernetes/manifests; cp kube-apiserver.yaml kube-apiserver.yaml.bak'"
      - "sleep 30"
      - "kubectl apply -f service.yaml"
decoys:
  - ["ssh cp-1 systemctl restart kubelet", "sleep 30", "kubectl apply -f service.yaml"]
  - ["kubectl delete pod -n kube-system kube-apiserver-cp-1", "sleep 30", "kubectl apply -f service.yaml"]
  - ["ssh cp-1 'cd /etc/kubernetes/manifests; mv kube-apiserver.yaml.bak kube-apiserver.yaml.old'", "sleep 30", "kubectl apply -f service.yaml"]
  - ["sed s/8080/30080/ service.yaml | kubectl apply -f -"]
presenter: { notes: false, checkpoints: [look, fix] }
