id: two-of-eight
track: incidents
level: 2
minutes: 10
prerequisites: [fits-nowhere, static-pod-typo, frozen-manager]
concepts: [ResourceQuota, scheduler flags, static pods, life of a pod]
skills: [quotas, controllers]
teaches: { commands: [ssh, kubectl events] }
needs: { commands: [kubectl get, kubectl -n, kubectl rollout, kubectl logs, kubectl -l, nano, kubectl edit], terms: [Deployment, kubectl, namespace, pod, replica, control plane] }
certs: [CKA/components, CKA/pod-placement, CKAD/quotas]
mode: incident
sources:
  - "talk 88: --policy-config-file"
  - "GitHub availability report, July 2020"
world:
  cluster: small
  manifests: [cart.yaml]
  breaks:
    - { at: 5s, clock: "08:10", run: "kubectl create quota fair-share --hard=pods=5 -n shop" }
    - { at: 10s, clock: "08:40", fault: edit-file, host: cp-1, path: /etc/kubernetes/manifests/kube-scheduler.yaml, find: "    - --leader-elect=true", replace: "    - --leader-elect=true\n    - --policy-config-file=/etc/kubernetes/policy.json" }
    - { at: 50s, clock: "08:55", run: "kubectl scale deployment cart -n shop --replicas=8" }
    - { at: 52s, clock: "08:58" }
picture: [machines, deployment/shop/cart]
marks:
  - { at: resourcequota/shop/fair-share, goal: cart, en: quota is full, es: cuota llena }
  - { at: cp-1/kube-scheduler, goal: scheduler, en: "exits: unknown flag --policy-config-file", es: "termina: flag desconocido --policy-config-file" }
changeLog:
  - { en: "08:10 every namespace gets a quota, so that no team uses the whole cluster", es: "08:10 cada namespace recibe una cuota, para que ningún equipo use todo el clúster" }
  - { en: "08:40 scheduler: spreads the pods better now (flag from the old handbook)", es: "08:40 scheduler: ahora reparte mejor los pods (flag del manual antiguo)" }
  - { en: "08:55 the sale starts at 09:00: cart scaled from 2 to 8", es: "08:55 las ofertas empiezan a las 09:00: cart pasa de 2 a 8" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [scheduler, cart] }
  - { id: debrief }
goals:
  scheduler: { podsReady: { namespace: kube-system, selector: tier=control-plane, count: 4 }, stableFor: 5s }
  cart: { podsReady: { namespace: shop, selector: app=cart, count: 8, owned: true }, stableFor: 5s }
forbid: [{ deleted: resourcequota/shop/fair-share }]
shortCuts: { recreate: remark }
hints:
  - { when: { run: "patch quota", goal: scheduler, met: true }, say: again }
  - { when: { run: "edit quota", goal: scheduler, met: true }, say: again }
  - { say: waiting, goals: [scheduler] }
  - { say: flag, goals: [scheduler] }
  - { say: manifest, goals: [scheduler] }
  - { say: missing, goals: [cart], until: { object: { target: resourcequota/shop/fair-share, path: spec.hard.pods, equals: "5" }, met: false } }
  - { say: quota, goals: [cart], until: { object: { target: resourcequota/shop/fair-share, path: spec.hard.pods, equals: "5" }, met: false } }
solutions:
  - ["ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml", "kubectl patch quota fair-share -n shop -p '{\"spec\":{\"hard\":{\"pods\":\"10\"}}}'"]
  - ["kubectl create quota fair-share --hard=pods=12 -n shop --dry-run=client -o yaml | kubectl apply -f -", "ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml", "sleep 30", "kubectl rollout restart deployment cart -n shop"]
weak:
  - say: no-limit
    when: [{ like: { target: resourcequota/shop/fair-share, has: { spec: { hard: null } } } }]
    run:
      - "ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml"
      - "kubectl patch quota fair-share -n shop --type=merge -p '{\"spec\":{\"hard\":null}}'"
decoys:
  - ["kubectl patch quota fair-share -n shop -p '{\"spec\":{\"hard\":{\"pods\":\"10\"}}}'"]
  - ["ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml"]
  - ["kubectl rollout restart deployment cart -n shop"]
  - ["kubectl delete quota fair-share -n shop", "ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml"]
  - ["kubectl delete pod -n kube-system kube-scheduler-cp-1 --wait=false", "ssh cp-1 systemctl restart kubelet"]
presenter: { notes: true, checkpoints: [page, fix] }
