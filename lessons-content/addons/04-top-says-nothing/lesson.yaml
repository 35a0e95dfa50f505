id: top-says-nothing
track: addons
level: 1
minutes: 6
prerequisites: [first-look]
concepts: [metrics-server, kubectl top, kubelet, certificates]
skills: [autoscaling]
teaches: { terms: [add-on, certificate, kubeadm] }
needs: { commands: [kubectl top, kubectl get, kubectl -n, kubectl -l, kubectl logs, kubectl -o, kubectl edit], terms: [kubectl, pod, API server, kubelet, node, request, Deployment, probe] }
certs: [CKA/resource-usage, CKAD/cli-monitoring]
mode: fix
sources: ["talk 114: Monitoring", "kubernetes-sigs/metrics-server#196", "K8sQuest 14"]
world:
  cluster: single
  seed: 8
  settle: 5s
  clock: "10:30"
  manifests: [radio.yaml]
  breaks:
    - { at: 1s, run: "kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml" }
    - { at: 40s, clock: "10:45" }
picture: [path, apiservice/v1beta1.metrics.k8s.io, deployment/kube-system/metrics-server]
marks: { at: deployment/kube-system/metrics-server, en: rejects the kubelet's self-signed certificate, es: rechaza el certificado autofirmado del kubelet }
changeLog:
  - { en: "10:30 metrics-server installed, following its README", es: "10:30 metrics-server instalado, siguiendo su README" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: try }
  - { id: suspect, ask: { options: [busy, missing, trust], answer: trust, evidence: ["cannot validate certificate"], observeAt: certificate } }
  - { id: certificate }
  - { id: fix, goals: [measures] }
  - { id: debrief }
goals:
  measures: { podsReady: { namespace: kube-system, selector: k8s-app=metrics-server, count: 1, owned: true, probe: /readyz }, stableFor: 5s }
shortCuts: { recreate: remark }
hints:
  - { when: { notRun: logs }, say: log }
  - { say: flag }
  - { say: where }
solutions:
  - ["kubectl patch deployment metrics-server -n kube-system --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/args/-\",\"value\":\"--kubelet-insecure-tls\"}]'"]
  - ["kubectl get deployment metrics-server -n kube-system -o yaml | sed 's/- --secure-port=.*/&\\n        - --kubelet-insecure-tls/' | kubectl apply -f -"]
decoys:
  - ["kubectl rollout restart deployment metrics-server -n kube-system"]
  - ["kubectl scale deployment metrics-server -n kube-system --replicas=2"]
  - ["ssh node-1 systemctl restart kubelet"]
  - ["kubectl patch deployment metrics-server -n kube-system --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
