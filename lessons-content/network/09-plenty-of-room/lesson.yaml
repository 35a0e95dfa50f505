id: plenty-of-room
track: network
level: 3
minutes: 12
prerequisites: [lost-network]
concepts: [podCIDR, CNI, flannel, kube-controller-manager]
skills: [pod-network]
teaches: { commands: [kubectl events, ssh, kubectl drain] }
needs: { commands: [kubectl get, kubectl -o, kubectl describe, nano, kubectl delete], terms: [kubectl, node, pod] }
certs: [CKA/pod-connectivity, CKA/extension-interfaces]
mode: symptom
sources:
  - "flannel-io/flannel#1309"
world:
  cluster: "{ workers: 1, network: none, addons: { flannel: true }, flags: { kube-controller-manager: { node-cidr-mask-size: '28' } } }"
  manifests: [classroom.yaml]
  breaks:
    - { at: 15s, clock: "08:00", run: "kubectl scale deployment classroom --replicas=16" }
    - { at: 35s, clock: "08:10" }
picture: [machines, deployment/classroom]
marks: { at: cp-1/kube-controller-manager, en: node-1 gets only 13 pod IPs, es: node-1 recibe solo 13 IP }
changeLog:
  - { en: "08:00 classroom: 16 pods instead of 8", es: "08:00 classroom: 16 pods en vez de 8" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [classroom] }
  - { id: debrief }
goals:
  classroom:
    podsReady: { selector: app=classroom, count: 16, owned: true, runs: nginx }
    and: [{ containers: { pods: default/classroom-, host: node-1, count: 16 } }, { reservations: node-1 }]
forbid: [{ deleted: deployment/classroom }]
hints:
  - { when: { run: "rm … /var/lib/cni" }, say: files }
  - { say: event, until: &resized { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml, has: "mask-size=28" }, met: false } }
  - { say: range, until: *resized }
  - { say: flag, until: *resized }
  - { say: register, until: { object: { target: node/node-1, path: spec.podCIDR, has: /28 }, met: false } }
  - { say: bridge }
solutions:
  - - "ssh cp-1 cp /etc/kubernetes/manifests/kube-controller-manager.yaml /root/"
    - "ssh cp-1 sed -i s/mask-size=28/mask-size=24/ /etc/kubernetes/manifests/kube-controller-manager.yaml"
    - "sleep 40"
    - "kubectl drain node-1 --ignore-daemonsets"
    - "kubectl delete node node-1"
    - "ssh node-1 reboot"
    - "sleep 60"
  - - "ssh cp-1 sed -i s/mask-size=28/mask-size=26/ /etc/kubernetes/manifests/kube-controller-manager.yaml"
    - "sleep 40"
    - "kubectl drain node-1 --ignore-daemonsets"
    - "kubectl delete node node-1"
    - "ssh node-1 'rm /run/flannel/subnet.env; ip link delete cni0; systemctl restart kubelet'"
    - "sleep 10"
    - "kubectl delete pod -n kube-flannel --field-selector spec.nodeName=node-1"
    - "sleep 30"
weak:
  - say: huge
    when: [{ setting: { of: cp-1/kube-controller-manager, name: --node-cidr-mask-size, atLeast: 21 }, met: false }, { setting: { of: cp-1/kube-controller-manager, name: --node-cidr-mask-size, atLeast: 1 } }]
    run: ["ssh cp-1 sed -i s/mask-size=28/mask-size=17/ /etc/kubernetes/manifests/kube-controller-manager.yaml", "sleep 40", "kubectl drain node-1 --ignore-daemonsets", "kubectl delete node node-1", "ssh node-1 reboot", "sleep 60"]
  - say: tight
    when: [{ setting: { of: cp-1/kube-controller-manager, name: --node-cidr-mask-size, equals: 27 } }]
    run: ["ssh cp-1 sed -i s/mask-size=28/mask-size=27/ /etc/kubernetes/manifests/kube-controller-manager.yaml", "sleep 40", "kubectl drain node-1 --ignore-daemonsets", "kubectl delete node node-1", "ssh node-1 reboot", "sleep 60"]
decoys:
  - ["ssh cp-1 sed -i s/mask-size=28/mask-size=24/ /etc/kubernetes/manifests/kube-controller-manager.yaml", "sleep 40", "ssh node-1 reboot"]
  - ["kubectl delete node node-1", "ssh node-1 reboot"]
  - ["ssh node-1 'rm /var/lib/cni/networks/cbr0/10.*'"]
  - ["kubectl taint node cp-1 node-role.kubernetes.io/control-plane-", "kubectl delete pod --field-selector status.phase=Pending"]
presenter: { notes: false, checkpoints: [look, fix] }
