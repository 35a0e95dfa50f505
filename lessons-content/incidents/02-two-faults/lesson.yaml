id: two-faults
track: incidents
level: 2
prerequisites: [rolling-update, silent-node]
concepts: [kubelet, node NotReady, rollout, ImagePullBackOff]
skills: [rollouts, kubelet]
teaches: { commands: [systemctl status, ssh, systemctl start, kubectl events] }
needs: { commands: [kubectl get, kubectl -o, kubectl describe, kubectl edit, kubectl set], terms: [Deployment, kubectl, node, pod, rollout] }
certs: [CKA/clusters-and-nodes, CKA/rollouts]
mode: incident
sources:
  - "talk 16: Creates pods: API server"
  - "talk 22: Deployment: init system"
  - "talk 49: Kubelet interaction"
  - "kubernetes/kubeadm#1320"
world:
  cluster: small
  manifests: [web.yaml]
  breaks:
    - { at: 5s, clock: "06:30", run: "ssh node-2 systemctl stop kubelet" }
    - { at: 70s, run: "kubectl set image deployment web web=nginx:1.72" }
picture: [machines, deployment/web]
marks:
  - { at: node-2/kubelet, goal: nodes, en: kubelet is stopped, es: kubelet detenido }
  - { at: deployment/web, goal: version, en: "nginx:1.72 does not exist", es: "nginx:1.72 no existe" }
changeLog:
  - { en: "06:30 node-2: packages updated", es: "06:30 node-2: paquetes actualizados" }
  - { en: "06:31 web: new version rolled out", es: "06:31 web: desplegada la versión nueva" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [nodes, web, version] }
  - { id: debrief }
goals:
  nodes: { nodesReady: 4, stableFor: 5s }
  web: { podsReady: { namespace: default, selector: app=web, count: 3, of: deployment/web }, stableFor: 5s }
  version:
    like: { target: deployment/web, ready: true }
    stableFor: 5s
shortCuts: { recreate: remark }
hints:
  - { when: { run: "rollout restart", goal: version, met: false }, say: restarted }
  - { say: node, goals: [nodes] }
  - { say: unit, goals: [nodes] }
  - { say: image, goals: [version] }
  - { say: command, goals: [version] }
solutions:
  - ["ssh node-2 systemctl start kubelet", "kubectl set image deployment web web=nginx:1.27"]
  - ["kubectl set image deployment web web=nginx:1.27", "ssh node-2 systemctl start kubelet"]
  - ["ssh node-2 systemctl start kubelet", "kubectl scale deployment web --replicas=4", "kubectl set image deployment web web=nginx:1.27"]
weak:
  - say: old
    when: [{ podsReady: { selector: app=web, count: 1, runs: "nginx:1.27" }, met: false }]
    run: ["ssh node-2 systemctl start kubelet", "kubectl rollout undo deployment web"]
decoys:
  - ["ssh node-2 systemctl start kubelet"]
  - ["kubectl rollout undo deployment web"]
  - ["kubectl delete pod -l app=web --wait=false"]
  - ["kubectl rollout restart deployment web"]
  - ["ssh node-2 systemctl start kubelet", "kubectl patch deployment web -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxSurge\":\"100%\"}}}}'"]
presenter: { notes: true, checkpoints: [page, fix] }
