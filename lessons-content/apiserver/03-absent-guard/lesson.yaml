id: absent-guard
track: apiserver
level: 2
prerequisites: [api-server, must-specify]
concepts: [admission webhooks, failurePolicy, namespaceSelector]
skills: [admission]
needs: { commands: [kubectl get, kubectl rollout, kubectl describe, kubectl -l, kubectl -o, kubectl -n, kubectl edit], terms: [Deployment, kubectl, pod, namespace] }
certs: [CKA/components, CKAD/access-control]
mode: symptom
sources:
  - "talk 60: Plugins modify or refuse requests"
  - "scenario A3: a webhook with failurePolicy Fail whose pods are gone"
  - "k8s.io/apiserver, pkg/admission/plugin/webhook/predicates/rules/rules.go: IsExemptAdmissionConfigurationResource"
  - "blog.jetstack.io/blog/gke-webhook-outage"
world:
  cluster: small
  manifests: [guard.yaml, web.yaml]
  files: [rules.yaml]
  settle: 30s
  breaks:
    - { at: 5s, clock: "10:00", run: "kubectl apply -f rules.yaml" }
    - { at: 8s, clock: "10:05", run: "kubectl scale deployment guard -n guard --replicas=0" }
    - { at: 16s, run: "kubectl scale deployment guard -n guard --replicas=1" }
    - { at: 20s, clock: "10:15", run: "kubectl scale deployment web --replicas=4" }
    - { at: 22s, clock: "10:25" }
picture: [deployment/web, close-up/api-server]
marks: { at: validatingwebhookconfiguration/guard, en: webhook guard blocks its own pod, es: el webhook guard bloquea su propio pod }
changeLog:
  - { en: "10:05 guard: routine restart", es: "10:05 guard: reinicio de rutina" }
  - { en: "10:15 web: scaled from two pods to four", es: "10:15 web: escalado de dos pods a cuatro" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [web, guard] }
  - { id: debrief }
goals:
  web: { podsReady: { namespace: default, selector: app=web, count: 4, of: deployment/web }, stableFor: 5s }
  guard:
    podsReady: { namespace: guard, selector: app=guard, count: 1, owned: true, runs: webhook }
    and: [{ exists: validatingwebhookconfiguration/guard }]
    stableFor: 5s
forbid:
  - { deleted: validatingwebhookconfiguration/guard }
shortCuts: { recreate: remark }
hints:
  - { when: { goal: guard, met: true }, say: patience, goals: [web] }
  - { say: events, goals: [guard] }
  - { say: webhook, goals: [guard] }
  - { say: guard, goals: [guard] }
  - { say: circle, goals: [guard] }
  - { say: command, goals: [guard] }
solutions:
  - - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"add\",\"path\":\"/webhooks/0/namespaceSelector\",\"value\":{\"matchExpressions\":[{\"key\":\"kubernetes.io/metadata.name\",\"operator\":\"NotIn\",\"values\":[\"guard\"]}]}}]'"
    - "kubectl rollout restart deployment guard -n guard"
    - "sleep 15"
    - "kubectl rollout restart deployment web"
  - - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"add\",\"path\":\"/webhooks/0/matchConditions\",\"value\":[{\"name\":\"others\",\"expression\":\"request.namespace != \\\"guard\\\"\"}]}]'"
    - "kubectl rollout restart deployment guard -n guard"
    - "sleep 15"
    - "kubectl rollout restart deployment web"
weak:
  - say: label
    when: [{ object: { target: validatingwebhookconfiguration/guard, path: "webhooks[0].objectSelector", equals: "{}" }, met: false }]
    run:
      - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"add\",\"path\":\"/webhooks/0/objectSelector\",\"value\":{\"matchExpressions\":[{\"key\":\"app\",\"operator\":\"NotIn\",\"values\":[\"guard\"]}]}}]'"
      - "kubectl rollout restart deployment guard -n guard"
      - "sleep 15"
      - "kubectl rollout restart deployment web"
  - say: again
    when:
      - succeeds: "kubectl run trial --image=nginx --dry-run=server -n guard -l app=guard,webhook-e2e-test=webhook-disallow 2>&1 | grep -q 'denied the request'"
    run:
      - "kubectl delete -f rules.yaml"
      - "kubectl rollout restart deployment guard -n guard"
      - "sleep 15"
      - "kubectl apply -f rules.yaml"
      - "kubectl rollout restart deployment web"
  - say: open
    keepsOpen: guard
    when: [{ object: { target: validatingwebhookconfiguration/guard, path: "webhooks[0].failurePolicy", equals: Ignore } }]
    run:
      - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"replace\",\"path\":\"/webhooks/0/failurePolicy\",\"value\":\"Ignore\"}]'"
      - "kubectl rollout restart deployment guard -n guard"
      - "kubectl rollout restart deployment web"
  - say: narrow
    keepsOpen: guard
    when:
      # guard refuses pods with this label.
      - succeeds: |
          admits() { kubectl run trial --image=nginx --dry-run=server -n $1 -l $2webhook-e2e-test=webhook-disallow; }
          admits default app=web, || { kubectl create namespace guard-trial; admits guard-trial; }
    run:
      - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"add\",\"path\":\"/webhooks/0/namespaceSelector\",\"value\":{\"matchLabels\":{\"checked\":\"yes\"}}}]'"
      - "kubectl rollout restart deployment guard -n guard"
      - "kubectl rollout restart deployment web"
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl rollout restart deployment guard -n guard"]
  - ["kubectl delete pod -l app=web --wait=false"]
  - ["kubectl delete -f rules.yaml"]
  - - "kubectl patch validatingwebhookconfiguration guard --type=json -p '[{\"op\":\"replace\",\"path\":\"/webhooks/0/rules/0/apiGroups\",\"value\":[\"apps\"]}]'"
    - "kubectl rollout restart deployment guard -n guard"
    - "kubectl rollout restart deployment web"
presenter: { notes: true, checkpoints: [look, fix] }
