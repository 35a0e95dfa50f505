id: kubelet-exits
track: nodes
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [kubelet, systemd, journalctl, KubeletConfiguration]
skills: [kubelet]
teaches: { commands: [crictl logs, crictl ps, ssh, systemctl status, systemctl restart, journalctl] }
needs: { commands: [kubectl get, nano], terms: [API server, container, kubectl, kubelet, node, pod, Service, image] }
certs: [CKA/clusters-and-nodes]
mode: faded
sources: ["talk 22: Deployment: init system", "talk 33: Files at /var/lib/kubelet", "rancher/rke2#3063"]
world:
  cluster: small
  manifests: [gauge.yaml]
  settle: 10s
  breaks:
    - { at: 1s, clock: "Thu 16:40", run: "ssh node-2 'echo \"imageGCHighThresholdPercent: 75\" >> /var/lib/kubelet/config.yaml'" }
    - { at: 2s, clock: "Fri 06:00", run: "ssh node-2 systemctl restart kubelet" }
    - { at: 60s, clock: "Fri 06:55" }
picture: [machines, daemonset/gauge]
marks: { at: node-2/kubelet, en: "kubelet exits: bad config", es: "kubelet: config inválida" }
changeLog:
  - { en: "Thu 16:40 node-2: small disk, unused images are to be removed earlier", es: "jue 16:40 node-2: disco pequeño, las imágenes sin uso se borrarán antes" }
  - { en: "Fri 06:00 all huts: weekly updates, services restarted", es: "vie 06:00 todos los refugios: actualizaciones semanales, servicios reiniciados" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [measures, stopped, moved], answer: measures, observeAt: visit, shownBy: ["node-2: 142 cm"] } }
  - { id: visit }
  - { id: suspect, ask: { options: [network, file, disk], answer: file, evidence: ["must be less than imageGCHighThresholdPercent", "imageGCHighThresholdPercent: 75"], observeAt: fix } }
  - { id: fix, goals: [ready] }
  - { id: debrief, picture: [close-up/kubelet, node/node-2] }
goals:
  ready: { nodesReady: 4, stableFor: 10s }
hints:
  - { when: { notRun: journalctl }, say: journal }
  - { when: { file: { host: node-2, path: /var/lib/kubelet/config.yaml, has: "imageGCHighThresholdPercent: 75" } }, say: numbers }
  - { say: field }
solutions:
  - ["ssh node-2 sed -i s/75/90/ /var/lib/kubelet/config.yaml"]
  - ["ssh node-2 sed -i /imageGCHigh/d /var/lib/kubelet/config.yaml", "ssh node-2 systemctl restart kubelet"]
  - ["ssh node-2 'echo \"imageGCLowThresholdPercent: 70\" >> /var/lib/kubelet/config.yaml'"]
weak:
  - say: never
    when: [{ setting: { of: node-2/kubelet, name: imageGCHighThresholdPercent, atLeast: 96 } }]
    run: ["ssh node-2 sed -i s/75/99/ /var/lib/kubelet/config.yaml"]
  - say: always
    when: [{ setting: { of: node-2/kubelet, name: imageGCLowThresholdPercent, atLeast: 10 }, met: false }]
    run: ["ssh node-2 'echo \"imageGCLowThresholdPercent: 1\" >> /var/lib/kubelet/config.yaml'"]
decoys:
  - ["ssh node-2 systemctl restart kubelet"]
  - ["ssh node-2 reboot"]
  - ["kubectl uncordon node-2"]
presenter: { notes: true, checkpoints: [look, fix] }
