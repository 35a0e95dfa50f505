id: cannot-join
track: nodes
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [kubeadm join, bootstrap tokens, certificates]
skills: [kubeadm]
teaches: { commands: [ssh, kubeadm join, kubeadm token], terms: [kubeadm, certificate] }
needs: { commands: [kubectl get], terms: [kubectl, node, Secret, kubelet, control plane] }
certs: [CKA/kubeadm]
mode: faded
sources: ["kubernetes/kubeadm#668", "kubernetes/kubeadm#630"]
world:
  cluster: small
  settle: 5s
  breaks:
    - { at: 1s, clock: "Mon 09:00", run: "ssh cp-1 kubeadm token create --print-join-command > new-machine.txt" }
    - { at: 2s, run: "kubectl delete node node-3" }
    - { at: 3s, run: "ssh node-3 kubeadm reset -f" }
    # Timers stand still while the machines sleep. A changed Secret makes the controller look at the expiry again.
    - { at: 15s, clock: "Wed 09:59", run: "kubectl label secrets -n kube-system --all checked=wednesday" }
    - { at: 20s, clock: "Wed 10:00" }
picture: [machines, node/node-3]
marks: { at: node/node-3, en: its join token has expired, es: su token para unirse caducó }
changeLog:
  - { en: "Mon 09:00 instructions written: “How to add a machine”. Tested, they work", es: "lun 09:00 escritas las instrucciones «Cómo agregar una máquina». Probadas, funcionan" }
  - { en: "Wed 10:00 node-3 delivered, with everything installed", es: "mié 10:00 llegó node-3, con todo instalado" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [cable, token, password], answer: token, evidence: ["could not find a JWS signature"], observeAt: others } }
  - { id: others }
  - { id: fix, goals: [joined] }
  - { id: debrief }
goals:
  joined:
    nodesReady: 4
    and:
      - { exists: node/node-3 }
hints:
  - { when: { notRun: "token list" }, say: list }
  - { say: create }
  - { say: whole }
solutions:
  - ["ssh node-3 $(ssh cp-1 kubeadm token create --print-join-command)"]
  - ["ssh node-3 $(sed \"s/--token [^ ]*/--token $(ssh cp-1 kubeadm token create)/\" new-machine.txt)"]
weak:
  - say: for-ever
    when: [{ objects: { kind: secrets, namespace: kube-system, where: { type: bootstrap.kubernetes.io/token, data: { expiration: null } }, count: 0 }, met: false }]
    run: ["ssh node-3 $(ssh cp-1 kubeadm token create --ttl 0 --print-join-command)"]
  - say: unverified
    when: [{ run: unsafe-skip-ca-verification }]
    run: ["ssh node-3 kubeadm join 192.168.56.11:6443 --token $(ssh cp-1 kubeadm token create) --discovery-token-unsafe-skip-ca-verification"]
decoys:
  - ["ssh cp-1 kubeadm token create", "ssh node-3 $(cat new-machine.txt)"]
  - ["ssh node-3 reboot", "ssh node-3 $(cat new-machine.txt)"]
presenter: { notes: true, checkpoints: [look, fix] }
