id: pods-sent-away
track: nodes
level: 1
minutes: 7
prerequisites: [first-look]
concepts: [DiskPressure, eviction, taints, ephemeral storage]
skills: [kubelet]
teaches: { commands: [kubectl events, ssh], terms: [taint, eviction] }
needs: { commands: [kubectl get, kubectl delete, kubectl -l, kubectl describe], terms: [container, Deployment, kubectl, node, pod, event, image, kubelet] }
certs: [CKA/clusters-and-nodes, CKA/resource-usage]
mode: fix
sources: ["SREGym/SREGym#537"]
world:
  cluster: small
  manifests: [radio.yaml]
  settle: 10s
  breaks:
    - { at: 1s, clock: "Mon 11:10", run: "ssh node-2 'mkdir -p /opt/capture; fallocate -l 54G /opt/capture/one-minute.pcap'" }
    - { at: 40s, clock: "Mon 17:55" }
picture: [machines, deployment/radio]
marks: { at: node/node-2, en: a 54 GB capture fills the disk, es: una captura llena el disco }
changeLog:
  - { en: "Mon 11:10 node-2: network traffic recorded for a minute, to find a hum in the stream", es: "lun 11:10 node-2: un minuto de tráfico de red grabado, para encontrar un zumbido en la emisión" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [starts, waits, elsewhere], answer: waits, observeAt: renew } }
  - { id: renew }
  - { id: suspect, ask: { options: [cpu, full, antenna], answer: full, evidence: ["disk-pressure", "ephemeral-storage", "KubeletHasDiskPressure"], observeAt: find } }
  - { id: find }
  - { id: fix, goals: [room, on-air] }
  - { id: debrief }
goals:
  room: { room: { host: node-2, path: /, kilobytes: 10000000 } }
  on-air: { podsReady: { namespace: default, selector: app=radio, count: 1, of: deployment/radio } }
hints:
  - { when: { room: { host: node-2, path: /, kilobytes: 10000000 } }, say: patience, goals: [on-air] }
  - { when: { notRun: "du " }, say: where, goals: [room] }
  - { say: deeper, goals: [room] }
  - { say: file, goals: [room] }
solutions:
  - ["ssh node-2 rm /opt/capture/one-minute.pcap"]
  - ["ssh node-2 rm -r /opt/capture", "ssh node-2 systemctl restart kubelet"]
weak:
  - say: no-antenna
    keepsOpen: on-air
    when: [{ containers: { pods: default/radio-, host: node-2, count: 0 } }]
    run: ["kubectl patch deployment radio --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/nodeSelector\"}]'"]
decoys:
  - ["kubectl taint nodes node-2 node.kubernetes.io/disk-pressure-"]
  - ["kubectl delete pods -l app=radio --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
