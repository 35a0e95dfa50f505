id: must-specify
track: controllers
level: 2
prerequisites: [api-server]
concepts: [ResourceQuota, LimitRange, ReplicaSet, admission]
skills: [quotas]
teaches: { terms: [admission] }
needs: { commands: [kubectl get, kubectl -n, kubectl describe, kubectl rollout, kubectl edit, kubectl apply, kubectl run, nano], terms: [Deployment, kubectl, namespace, pod, event, ReplicaSet, limit, container, controller, rollout, etcd] }
certs: [CKAD/quotas, CKAD/resource-requirements, CKA/pod-placement]
mode: fix
sources:
  - "kubernetes/kubernetes, pkg/quota/v1/evaluator/core/pods.go: Constraints"
  - "k8s.io/apiserver, pkg/admission/plugin/resourcequota/controller.go: CheckRequest"
  - "kubernetes/kubernetes, plugin/pkg/admission/limitranger/admission.go: Admit, mergePodResourceRequirements"
  - "kubernetes/kubernetes, pkg/controller/controller_utils.go: createPods records FailedCreate"
  - "jupyterhub/kubespawner#669"
  - "redhat-developer/gitops-operator#92"
world:
  cluster: small
  clock: "Fri 17:50"
  settle: 5s
  manifests: [songs.yaml]
  files: [quota.yaml, defaults.yaml]
  breaks:
    - { at: 0s, clock: "Fri 18:00", run: "kubectl scale deployment songs calendar -n choir --replicas=0" }
    - { at: 2s, clock: "Fri 18:10", run: "kubectl apply -f quota.yaml" }
    - { at: 4s, clock: "Mon 08:00", run: "kubectl scale deployment songs calendar -n choir --replicas=1" }
picture: [close-up/api-server]
marks: { at: deployment/choir/songs, en: "no memory limit, which the quota requires", es: sin límite de memoria; la cuota lo exige }
steps:
  - { id: look, show: [cluster, shell], ask: { options: [pending, failed, none], answer: none, observeAt: pods, shownBy: ["No resources found"] } }
  - { id: pods }
  - { id: where, ask: { options: [scale, deployment, replicaset], answer: replicaset, observeAt: events, shownBy: ["FailedCreate"] } }
  - { id: events }
  - { id: predict, ask: { options: [admitted, same, exceeded], answer: exceeded, observeAt: quota, shownBy: ["exceeded quota"] } }
  - { id: quota }
  - { id: fix, goals: [songs, calendar] }
  - { id: debrief }
goals:
  songs:
    podsReady: { namespace: choir, selector: app=songs, count: 1, of: deployment/choir/songs, runs: nginx }
    and:
      - experiment:
          on: deployment/choir/songs
          run: &replaced |
            kubectl delete pod $POD -n choir; sleep 10
            kubectl get pods -n choir -o name | grep -q /${POD%%-*}- || found \
              'In a copy of your cluster, its pod was deleted, and the replacement was refused.' \
              'En una copia de tu clúster se borró su pod, y el reemplazo fue rechazado.'
    stableFor: 3s
  calendar:
    podsReady: { namespace: choir, selector: app=calendar, count: 1, of: deployment/choir/calendar, runs: nginx }
    and:
      - experiment:
          on: deployment/choir/calendar
          run: *replaced
    stableFor: 3s
forbid: [{ deleted: resourcequota/choir/fair-share }]
# The LimitRange may go. Limits that fill the quota leave no room for a rollout's extra pod, but the task does not ask for that.
shortCuts: { recreate: right, noPolicies: right, untilRestart: right }
hints:
  - { when: { objects: { kind: limitranges, namespace: choir, where: { spec: { limits: [{ default: { memory: { $not: { $any: [null, 1Gi, 2Gi] } } } }] } }, count: 1 } }, say: retry }
  - { when: { notRun: "describe" }, say: where }
  - { say: word }
  - { say: range }
  - { say: once }
solutions:
  - ["kubectl get events -n choir", "kubectl set resources deployment songs calendar -n choir --limits=memory=128Mi"]
  - ["sed -i s/2Gi/128Mi/ defaults.yaml", "kubectl apply -f defaults.yaml", "kubectl rollout restart deployment -n choir"]
  - ["kubectl apply -f defaults.yaml", "kubectl delete limitrange usual -n choir", "kubectl set resources deployment songs calendar -n choir --limits=memory=128Mi"]
weak:
  - say: full
    when: [{ like: { target: resourcequota/choir/fair-share, has: { status: { used: { limits.memory: { $atLeast: 770Mi } } } } } }]
    run: ["kubectl set resources deployment songs calendar -n choir --limits=memory=512Mi"]
  - say: tight
    when: [{ objects: { kind: pods, namespace: choir, selector: "app in (songs, calendar)", where: { spec: { containers: [{ resources: { limits: { memory: { $not: { $atLeast: 120M } } } } }] } }, count: 0 }, met: false }]
    run: ["kubectl set resources deployment songs calendar -n choir --limits=memory=32Mi"]
  - say: no-limit
    keepsOpen: calendar
    when: [{ like: { target: resourcequota/choir/fair-share, has: { spec: { hard: { limits.memory: 1Gi }, scopes: null, scopeSelector: null } } }, met: false }]
    run: ["kubectl patch quota fair-share -n choir --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/hard/limits.memory\"}]'", "kubectl rollout restart deployment -n choir"]
decoys:
  - ["kubectl apply -f defaults.yaml", "kubectl rollout restart deployment -n choir"]
  - ["kubectl rollout restart deployment -n choir"]
  - ["kubectl patch quota fair-share -n choir -p '{\"spec\":{\"hard\":{\"limits.memory\":\"8Gi\"}}}'", "kubectl rollout restart deployment -n choir"]
  - ["kubectl set resources deployment songs calendar -n choir --requests=memory=64Mi"]
  - ["kubectl scale deployment songs calendar -n choir --replicas=3"]
  - ["kubectl delete -f quota.yaml", "kubectl rollout restart deployment -n choir", "sleep 10", "kubectl apply -f quota.yaml"]
  - ["kubectl set image deployment songs songs=registry.k8s.io/pause:3.10 -n choir", "kubectl set resources deployment songs calendar -n choir --limits=memory=128Mi"]
presenter: { notes: true, checkpoints: [look, fix] }
