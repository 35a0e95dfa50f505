id: port-6443
track: apiserver
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [API server, static pods, crictl, /var/log/pods]
skills: [api-server]
teaches: { commands: [crictl ps, ssh, crictl logs], terms: [static pod] }
needs: { commands: [kubectl scale, kubectl get, nano], terms: [API server, Deployment, kubectl, node, pod, container, kubelet, manifest] }
certs: [CKA/components]
mode: faded
sources:
  - "talk 46: Exposes the API"
  - "openshift/cluster-kube-apiserver-operator#1347: unknown flag: --insecure-port"
world:
  cluster: small
  manifests: [timetable.yaml]
  breaks:
    - { at: 2s, clock: "07:25", fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, find: "    - --secure-port=6443", replace: "    - --event-tll=72h\n    - --secure-port=6443" }
    - { at: 50s, clock: "07:26" }
picture: [control-plane]
marks: { at: cp-1/kube-apiserver, en: "exits: no flag --event-tll", es: "termina: flag mal escrito" }
changeLog:
  - { en: "07:25 Events are now kept for three days, not one hour", es: "07:25 los Events se guardan ahora tres días, no una hora" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: refused, ask: { options: [network, nobody, rights], answer: nobody, evidence: ["was refused", "Exited", "unknown flag"], observeAt: machine } }
  - { id: machine }
  - { id: predict, ask: { options: [late, lost], answer: lost, observeAt: fix } }
  - { id: fix, goals: [writable] }
  - { id: debrief }
goals:
  writable: { apiWritable: true, stableFor: 6s }
hints:
  - { when: { run: "kubelet" }, say: kubelet }
  - { when: { notRun: "crictl logs" }, say: log }
  - { say: file }
  - { say: letters }
solutions:
  - ["ssh cp-1 crictl ps -a --name kube-apiserver", "ssh cp-1 sed -i s/event-tll/event-ttl/ /etc/kubernetes/manifests/kube-apiserver.yaml"]
weak:
  - say: forgotten
    when: [{ file: { host: cp-1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, has: "--event-ttl=72h" }, met: false }]
    run: ["ssh cp-1 sed -i /event-tll/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
decoys:
  - ["ssh cp-1 systemctl restart kubelet"]
  - ["ssh cp-1 reboot"]
  - ["ssh cp-1 'crictl rm $(crictl ps -a -q --name kube-apiserver)'"]
presenter: { notes: true, checkpoints: [look, fix] }
