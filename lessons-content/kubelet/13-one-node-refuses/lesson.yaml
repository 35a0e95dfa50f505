id: one-node-refuses
track: kubelet
level: 2
minutes: 9
prerequisites: [config-error]
concepts: [seccomp, security context, DaemonSet, nodes]
skills: [pod-security]
teaches: { commands: [kubectl events, ssh], terms: [DaemonSet] }
needs: { commands: [kubectl get, kubectl -o], terms: [kubectl, node, pod, event, kubelet] }
certs: [CKS/apparmor-seccomp, CKAD/security-contexts]
mode: fix
sources: ["talk 113: Seccomp", "DataDog/helm-charts#774"]
world:
  cluster: small
  clock: "10:00"
  settle: 15s
  files: [guide.json, guide.yaml]
  breaks:
    - { at: 2s, run: "for node in node-1 node-2; do ssh $node mkdir -p /var/lib/kubelet/seccomp/profiles; scp guide.json $node:/var/lib/kubelet/seccomp/profiles/guide.json; done; rm guide.json" }
    - { at: 5s, clock: "14:20", run: "kubectl apply -f guide.yaml" }
picture: [machines, daemonset/guide]
marks: { at: node/node-3, en: seccomp profile guide.json is missing, es: falta el perfil seccomp guide.json }
changeLog:
  - { en: "10:00 node-3: new disk, machine installed again, back in the cluster, Ready", es: "10:00 node-3: disco nuevo, máquina reinstalada, de vuelta en el clúster y lista" }
  - { en: "14:20 guide: now on every node, with the stricter rules of the security team", es: "14:20 guide: ahora en todos los nodos, con las reglas más estrictas del equipo de seguridad" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [image, rights, file], answer: file, evidence: ["cannot load seccomp profile"], observeAt: predict } }
  - { id: predict, ask: { options: [elsewhere, waits, without], answer: waits, observeAt: debrief } }
  - { id: fix, goals: [everywhere] }
  - { id: debrief }
goals:
  everywhere: { podsReady: { namespace: default, selector: app=guide, count: 3, of: daemonset/guide }, stableFor: 3s }
forbid: [{ deleted: daemonset/guide }]
hints:
  - { when: { notRun: events }, say: event }
  - { say: compare }
  - { say: copy }
solutions:
  - ["ssh node-3 mkdir -p /var/lib/kubelet/seccomp/profiles", "scp node-1:/var/lib/kubelet/seccomp/profiles/guide.json .", "scp guide.json node-3:/var/lib/kubelet/seccomp/profiles/"]
  - ["ssh node-1 cat /var/lib/kubelet/seccomp/profiles/guide.json | ssh node-3 'mkdir -p /var/lib/kubelet/seccomp/profiles; cat > /var/lib/kubelet/seccomp/profiles/guide.json'"]
weak:
  - say: default-rules
    when:
      - { like: { target: daemonset/guide, has: { spec: { template: { spec: { $has: Localhost } } } } }, met: false }
      - { like: { target: daemonset/guide, has: { spec: { template: { spec: { $has: RuntimeDefault } } } } } }
    run: ["kubectl patch daemonset guide -p '{\"spec\":{\"template\":{\"spec\":{\"securityContext\":{\"seccompProfile\":{\"type\":\"RuntimeDefault\",\"localhostProfile\":null}}}}}}'"]
  - say: no-rules
    keepsOpen: everywhere
    when: [{ like: { target: daemonset/guide, has: { spec: { template: { spec: { $any: [{ $has: Unconfined }, { $not: { $has: seccompProfile } }] } } } } } }]
    run: ["kubectl patch daemonset guide --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/securityContext/seccompProfile\"}]'"]
  - say: other-file
    keepsOpen: everywhere
    when:
      - { like: { target: daemonset/guide, has: { spec: { template: { spec: { $has: profiles/guide.json } } } } } }
      - { file: { host: node-3, path: /var/lib/kubelet/seccomp/profiles/guide.json, has: "ptrace" }, met: false }
    run: ["echo '{\"defaultAction\":\"SCMP_ACT_ALLOW\"}' | ssh node-3 'mkdir -p /var/lib/kubelet/seccomp/profiles; cat > /var/lib/kubelet/seccomp/profiles/guide.json'"]
decoys:
  - ["kubectl rollout restart daemonset guide"]
  - ["kubectl delete pod -l app=guide --wait=false"]
  - ["ssh node-3 systemctl restart containerd kubelet"]
presenter: { notes: true, checkpoints: [look, fix] }
