id: kubelet-is-fine
track: nodes
level: 1
minutes: 6
prerequisites: [kubelet-exits]
concepts: [container runtime, containerd, crictl, node conditions]
skills: [kubelet]
teaches: { commands: [crictl ps, ssh, systemctl status, systemctl start, systemctl enable] }
needs: { commands: [kubectl get, kubectl describe], terms: [kubectl, node] }
certs: [CKA/clusters-and-nodes, CKA/extension-interfaces]
mode: symptom
sources: ["openebs/openebs#308"]
world:
  cluster: small
  manifests: [tickets.yaml]
  clock: "18:48"
  settle: 10s
  breaks:
    - { at: 1s, clock: "18:50", run: "ssh node-3 systemctl disable --now containerd" }
    - { at: 40s, clock: "19:05" }
picture: [machines, deployment/tickets]
marks: { at: node-3/containerd, en: containerd is stopped, es: containerd está detenido }
changeLog:
  - { en: "18:50 node-3: we no longer use Docker; what was left of it switched off", es: "18:50 node-3: ya no usamos Docker; desactivado lo que quedaba de él" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [ready] }
  - { id: debrief }
goals:
  ready: { nodesReady: 4, stableFor: 10s }
hints:
  - { when: { notRun: crictl }, say: condition, until: { nodesReady: 4 } }
  - { when: { notRun: crictl }, say: runtime, until: { nodesReady: 4 } }
  - { say: unit }
  - { say: twice }
solutions:
  - ["ssh node-3 systemctl enable --now containerd"]
  - ["ssh node-3 systemctl enable containerd", "ssh node-3 reboot"]
weak:
  - say: next-boot
    keepsOpen: ready
    when: [{ file: { host: node-3, path: /etc/systemd/system/multi-user.target.wants/containerd.service, has: containerd }, met: false }]
    run: ["ssh node-3 systemctl start containerd"]
decoys:
  - ["ssh node-3 systemctl restart kubelet"]
  - ["ssh node-3 reboot"]
  - ["kubectl delete pods -l app=tickets --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
