id: mended-and-still
track: incidents
level: 3
prerequisites: [service-names, static-pod-typo, frozen-manager, kube-proxy]
concepts: [DNS, EndpointSlice, controller manager, static pods, masked faults]
skills: [services, controllers]
teaches: { commands: [ssh] }
needs: { commands: [kubectl exec, kubectl get, kubectl describe, kubectl -n, kubectl edit, kubectl logs, nano], terms: [Deployment, kubectl, pod, Service] }
certs: [CKA/components, CKA/coredns]
mode: incident
sources:
  - "Monzo, post-mortem of the outage of 2017-10-27 (community.monzo.com, topic 26296, post 95)"
  - "InfoQ, November 2017: Monzo outage post-mortem"
  - "The Register, 2017-10-31: Kubernetes bug at Monzo"
world:
  cluster: small
  manifests: [web.yaml, client.yaml]
  breaks:
    - { at: 5s, clock: "Fri 16:05", run: "kubectl label service kube-dns -n kube-system k8s-app=coredns --overwrite; kubectl patch service kube-dns -n kube-system -p '{\"spec\":{\"selector\":{\"k8s-app\":\"coredns\"}}}'" }
    - { at: 30s, clock: "Fri 16:30", fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml, find: "    - --leader-elect=true", replace: "    - --leader-elect=true\n    - --node-monitor-grace-period=90" }
    - { at: 90s, clock: "Fri 16:50", run: "kubectl scale deployment web --replicas=5" }
    - { at: 92s, clock: "Fri 17:00" }
picture: [pod/client, "cause:dns", deployment/web]
marks:
  - { at: service/kube-system/kube-dns, goal: shop, en: selector matches no pod, es: el selector no encuentra pods }
  - { at: cp-1/kube-controller-manager, goal: scaled, en: controller-manager has a bad flag, es: "controller-manager: flag erróneo" }
changeLog:
  - { en: "16:05 kube-system: labels made consistent", es: "16:05 kube-system: etiquetas unificadas" }
  - { en: "16:30 cp-1: slow nodes get 90 seconds to report instead of 50", es: "16:30 cp-1: los nodos lentos tienen 90 segundos para informar, en vez de 50" }
  - { en: "16:50 web: scaled from 3 to 5 for the weekend", es: "16:50 web: de 3 a 5 réplicas para el fin de semana" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [shop, scaled] }
  - { id: debrief }
goals:
  shop:
    reach: { from: pod/client, to: "http://web/", status: 200 }
    and:
      - { endpoints: { target: service/kube-system/kube-dns, of: [deployment/kube-system/coredns] } }
    stableFor: 10s
  scaled: { podsReady: { namespace: default, selector: app=web, count: 5, of: deployment/web }, stableFor: 10s }
forbid: [{ deleted: service/kube-system/kube-dns }, { deleted: service/web }]
shortCuts: { recreate: refuse, impostor: refuse }
hints:
  - { when: { notRun: "kube-dns" }, say: names, until: { object: { target: service/kube-system/kube-dns, path: spec.selector.k8s-app, equals: kube-dns } } }
  - { say: selector, until: { object: { target: service/kube-system/kube-dns, path: spec.selector.k8s-app, equals: kube-dns } } }
  - { say: nobody, until: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml, has: "period=90\n" }, met: false }, goals: [scaled] }
  - { say: log, until: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml, has: "period=90\n" }, met: false }, goals: [scaled] }
  - { say: command, until: { file: { host: cp-1, path: /etc/kubernetes/manifests/kube-controller-manager.yaml, has: "period=90\n" }, met: false }, goals: [scaled] }
solutions:
  - ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system", "ssh cp-1 sed -i s/period=90/period=90s/ /etc/kubernetes/manifests/kube-controller-manager.yaml"]
  - ["ssh cp-1 sed -i /grace-period/d /etc/kubernetes/manifests/kube-controller-manager.yaml", "kubectl patch service kube-dns -n kube-system -p '{\"spec\":{\"selector\":{\"k8s-app\":\"kube-dns\"}}}'"]
weak:
  - say: patient
    when: [{ setting: { of: cp-1/kube-controller-manager, name: --node-monitor-grace-period, atLeast: 10m } }]
    run: ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system", "ssh cp-1 sed -i s/period=90/period=90m/ /etc/kubernetes/manifests/kube-controller-manager.yaml"]
  - say: hasty
    when: [{ setting: { of: cp-1/kube-controller-manager, name: --node-monitor-grace-period, atLeast: 30s }, met: false }]
    run: ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system", "ssh cp-1 sed -i s/period=90/period=20s/ /etc/kubernetes/manifests/kube-controller-manager.yaml"]
decoys:
  - ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system"]
  - ["ssh cp-1 sed -i s/period=90/period=90s/ /etc/kubernetes/manifests/kube-controller-manager.yaml"]
  - ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system", "ssh cp-1 systemctl restart kubelet"]
  - ["kubectl set selector service kube-dns k8s-app=kube-dns -n kube-system", "kubectl rollout restart deployment coredns -n kube-system", "kubectl rollout restart deployment web"]
presenter: { notes: true, checkpoints: [page, fix] }
