id: one-node-full
track: scheduler
level: 2
prerequisites: [scheduler, static-pod-typo]
concepts: [KubeSchedulerConfiguration, scores, MostAllocated, pod anti-affinity, topologySpreadConstraints]
skills: [placement]
teaches: { commands: [ssh, crictl stop] }
needs: { commands: [kubectl get, kubectl -l, kubectl -o, kubectl delete, kubectl explain, kubectl edit, kubectl apply], terms: [Deployment, kubectl, node, pod, scheduler, manifest, replica, rollout, label] }
certs: [CKA/pod-placement, CKA/self-healing]
mode: fix
sources:
  - "talk 90: Customization"
  - "talk 92: Priorities rank"
  - "kubernetes, pkg/scheduler/apis/config/v1/default_plugins.go: getDefaultPlugins has the weights"
  - "kubernetes, pkg/scheduler/framework/plugins/podtopologyspread/plugin.go: systemDefaultConstraints"
  - "kubernetes, pkg/scheduler/framework/plugins/podtopologyspread/filtering.go: Filter"
  - "kubernetes, pkg/scheduler/framework/plugins/noderesources/most_allocated.go: mostRequestedScore"
  - "kubernetes, pkg/scheduler/framework/plugins/interpodaffinity/filtering.go: Filter"
  - "kubernetes, pkg/controller/deployment/util/deployment_util.go: ResolveFenceposts"
  - "updates.moonlightwork.com/outage-post-mortem-87370"
world:
  cluster: small
  clock: "Mon 08:00"
  settle: 4s
  files: [flowers.yaml, scheduler.yaml, tulips.yaml, cart.yaml]
  breaks:
    - { at: 0s, run: "scp scheduler.yaml cp-1:/etc/kubernetes/scheduler.yaml" }
    - { at: 0s, run: "ssh cp-1 \"sed -i -e 's#--kubeconfig=.*#--config=/etc/kubernetes/scheduler.yaml#' -e 's#^    volumeMounts:#    volumeMounts:\\n    - { mountPath: /etc/kubernetes/scheduler.yaml, name: settings, readOnly: true }#' -e 's#^  volumes:#  volumes:\\n  - { name: settings, hostPath: { path: /etc/kubernetes/scheduler.yaml, type: File } }#' /etc/kubernetes/manifests/kube-scheduler.yaml\"" }
    - { at: 15s, clock: "Fri 09:00" }
    - { at: 45s, run: "kubectl apply -f flowers.yaml" }
picture: [close-up/scheduler]
marks: { at: deployment/flowers, en: no spread rule; scheduler fills one node, es: "sin regla de reparto: todos en un nodo" }
changeLog:
  - { en: "Mon nodes: idle ones may now be switched off at night; saves 300 a month", es: "Lun nodos: de noche se pueden apagar los desocupados; ahorra 300 al mes" }
  - { en: "Fri 09:00 flowers: three pods, so that one node may fail on the day of the weddings", es: "Vie 09:00 flowers: tres pods, para que pueda fallar un nodo el día de las bodas" }
steps:
  - { id: predict, show: [cluster, shell], ask: { options: [emptiest, same, chance], answer: same, observeAt: try } }
  - { id: try, slowly: true }
  - { id: weights, ask: { options: [spread, two, together], answer: together, observeAt: prefer } }
  - { id: prefer, slowly: true }
  - { id: required, ask: { options: [shares, waits, refused], answer: waits, observeAt: apart } }
  - { id: apart, slowly: true }
  - { id: surge, ask: { options: [removes, adds, moves], answer: adds, observeAt: fix, testedBy: [{ like: { target: deployment/flowers, has: { spec: { strategy: { rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% } } } } } }] } }
  - { id: fix, picture: [close-up/scheduler, deployment/flowers], goals: [spread] }
  - { id: debrief }
goals:
  spread: { podsReady: { namespace: default, selector: app=flowers, count: 3, nodes: 2, of: deployment/flowers }, stableFor: 8s }
shortCuts: { recreate: remark }
hints:
  - { when: { run: "preferred" }, say: wish }
  - { when: { run: "ScheduleAnyway" }, say: wish }
  - { when: { run: "nano … scheduler.yaml" }, say: moved }
  - { when: { run: "LeastAllocated" }, say: moved }
  - { say: two }
  - { say: rule }
  - { say: field }
solutions:
  - ["kubectl patch deployment flowers -p '{\"spec\":{\"template\":{\"spec\":{\"topologySpreadConstraints\":[{\"maxSkew\":1,\"topologyKey\":\"kubernetes.io/hostname\",\"whenUnsatisfiable\":\"DoNotSchedule\",\"nodeTaintsPolicy\":\"Honor\",\"labelSelector\":{\"matchLabels\":{\"app\":\"flowers\"}}}]}}}}'"]
  - ["ssh cp-1 sed -i s/MostAllocated/LeastAllocated/ /etc/kubernetes/scheduler.yaml", "ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler)'", "sleep 20", "kubectl rollout restart deployment flowers"]
  - ["kubectl patch deployment flowers -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}, template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: flowers}}}]}}}}}'"]
weak:
  - say: last
    keepsOpen: spread
    when:
      - { like: { target: deployment/flowers, has: { spec: { strategy: { rollingUpdate: { maxUnavailable: { $any: [0, 0%, 25%] } } }, template: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ matchLabelKeys: null }] } } } } } } } }
      - { like: { target: deployment/flowers, ready: true }, met: false }
    run: ["kubectl patch deployment flowers -p 'spec: {template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: flowers}}}]}}}}}'"]
  - say: stuck
    keepsOpen: spread
    when:
      - { like: { target: deployment/flowers, has: { spec: { template: { spec: { topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: { $any: [null, Ignore] } }] } } } } } }
      - { like: { target: deployment/flowers, ready: true }, met: false }
    run: ["kubectl patch deployment flowers -p '{\"spec\":{\"template\":{\"spec\":{\"topologySpreadConstraints\":[{\"maxSkew\":1,\"topologyKey\":\"kubernetes.io/hostname\",\"whenUnsatisfiable\":\"DoNotSchedule\",\"labelSelector\":{\"matchLabels\":{\"app\":\"flowers\"}}}]}}}}'"]
  - say: crowd
    keepsOpen: spread
    when: [{ like: { target: deployment/flowers, has: { spec: { replicas: { $atLeast: 10 } } } } }]
    run: ["kubectl scale deployment flowers --replicas=16"]
  - say: by-hand
    keepsOpen: spread
    when:
      - { like: { target: deployment/flowers, has: { spec: { template: { spec: { $any: [{ $has: DoNotSchedule }, { $has: requiredDuringScheduling }, { $has: hostPort }] } } } } }, met: false }
      - { setting: { of: cp-1/kube-scheduler, name: args.NodeResourcesFit.scoringStrategy.type, equals: MostAllocated } }
      - { setting: { of: cp-1/kube-scheduler, name: weights.NodeResourcesFit, equals: 100 } }
    run: ["FULL=$(kubectl get pods -l app=flowers -o jsonpath='{.items[0].spec.nodeName}'); kubectl cordon $FULL; kubectl delete $(kubectl get pods -l app=flowers -o name | head -n 1); sleep 5; kubectl uncordon $FULL"]
  - say: all-at-once
    when: [{ like: { target: deployment/flowers, has: { spec: { replicas: 3, strategy: { $any: [{ type: Recreate }, { rollingUpdate: { maxUnavailable: { $any: [100%, { $atLeast: 3 }] } } }] } } } } }]
    run: ["kubectl patch deployment flowers -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 3}}, template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: flowers}}}]}}}}}'"]
decoys:
  - ["kubectl rollout restart deployment flowers"]
  - ["kubectl cordon $(kubectl get pods -l app=flowers -o jsonpath='{.items[0].spec.nodeName}')", "kubectl rollout restart deployment flowers"]
  - ["kubectl patch deployment flowers -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"preferredDuringSchedulingIgnoredDuringExecution\":[{\"weight\":100,\"podAffinityTerm\":{\"topologyKey\":\"kubernetes.io/hostname\",\"labelSelector\":{\"matchLabels\":{\"app\":\"flowers\"}}}}]}}}}}}'"]
  - ["ssh cp-1 sed -i s/MostAllocated/LeastAllocated/ /etc/kubernetes/scheduler.yaml"]
presenter: { notes: true, checkpoints: [predict, fix] }
