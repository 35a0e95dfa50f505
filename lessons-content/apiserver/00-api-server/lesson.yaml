id: api-server
track: apiserver
level: 1
minutes: 10
prerequisites: [first-look]
concepts: [API server, authentication, authorization, admission webhooks, resourceVersion, failurePolicy, namespaceSelector]
skills: [admission]
teaches: { commands: [kubectl replace], terms: [API server, etcd, watch, certificate, admission, webhook] }
needs: { commands: [kubectl scale, kubectl create, kubectl run, kubectl set, kubectl edit, kubectl apply, kubectl get, kubectl -n, nano], terms: [Deployment, kubectl, namespace, pod, RBAC, replica, image, controller, label, kubelet, selector] }
certs: [CKA/components, CKAD/access-control]
mode: learn
sources:
  - "talk 60: Plugins modify or refuse requests"
  - "k8s.io/apiserver, pkg/server/config.go: DefaultBuildHandlerChain"
  - "k8s.io/apiserver, pkg/endpoints/handlers/create.go: createHandler runs mutating admission first"
  - "k8s.io/apiserver, pkg/registry/generic/registry/store.go: create validates, admits and stores; Update compares the resourceVersion"
  - "k8s.io/apiserver, pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go: Dispatch"
  - "k8s.io/apiserver, pkg/admission/plugin/webhook/predicates/namespace/matcher.go: MatchNamespaceSelector"
  - "k8s.io/apiserver, pkg/server/filters/priority-and-fairness.go: Handle, tooManyRequests"
  - "k8s.io/apiserver, pkg/storage/cacher/watch_cache.go: getAllEventsSinceLocked"
  - "kubernetes/kubernetes, plugin/pkg/auth/authorizer/rbac/rbac.go: Authorize"
  - "kubernetes/kubernetes, pkg/apis/admissionregistration/v1/defaults.go: SetDefaults_ValidatingWebhook"
  - "k8s.io/apiserver, pkg/apis/flowcontrol/bootstrap/default.go: SuggestedFlowSchemaSystemNodes"
  - "k8s.io/apiserver, pkg/registry/generic/registry/dryrun.go: Create"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml, guard.yaml]
  files: [webhook.yaml]
  breaks:
    - at: 0s
      run: |
        kubectl apply -f webhook.yaml
        kubectl create namespace lab
        kubectl create serviceaccount robot
        kubectl config set-credentials robot --token=$(kubectl create token robot --duration=720h)
        kubectl config set-credentials stranger --token=made-up
        kubectl get deployment web -o yaml | sed 's/nginx:1.27/nginx:1.29/' > copy.yaml
picture: [close-up/api-server]
requests: visitor
steps:
  - { id: write, slowly: true, goals: [scaled], solution: ["kubectl scale deployment web --replicas=4"] }
  - { id: which-error, ask: { options: [unauthorized, forbidden, invalid], answer: forbidden, observeAt: three-users, shownBy: ["cannot create resource"] } }
  - { id: three-users }
  - { id: old-copy, ask: { options: [wins, merged, refused], answer: refused, observeAt: conflict, shownBy: ["the object has been modified"] } }
  - id: conflict
    goals: [both]
    solution: ["kubectl set image deployment web nginx=nginx:1.29"]
    decoys: [["kubectl apply -f copy.yaml"], ["grep -v ' resourceVersion:' copy.yaml | kubectl replace -f -"]]
  - { id: admin, ask: { options: [skips, deleted, refused], answer: refused, observeAt: webhook, shownBy: ["denied the request"] } }
  - { id: webhook, slowly: true }
  - { id: no-answer, ask: { options: [unchecked, pending, refused], answer: refused, observeAt: harmless, shownBy: ["failed calling webhook"] } }
  - { id: stop, goals: [stopped], solution: ["kubectl scale deployment guard -n guard --replicas=0"] }
  - id: harmless
    goals: [tea]
    solution: ["kubectl scale deployment guard -n guard --replicas=1", "sleep 5; kubectl run tea --image=nginx"]
    decoys: [["kubectl delete -f webhook.yaml", "kubectl run tea --image=nginx"]]
  - id: lab
    goals: [exempt]
    solution: ["sed -i 's/\\[guard]/[guard, lab]/' webhook.yaml; kubectl apply -f webhook.yaml", "kubectl run webhook-disallow --image=nginx -n lab"]
    decoys:
      - ["kubectl delete -f webhook.yaml", "kubectl run webhook-disallow --image=nginx -n lab"]
      - ["sed 's/: Fail/: Ignore/' webhook.yaml | kubectl apply -f -", "kubectl run webhook-disallow --image=nginx -n lab"]
  - { id: flood, ask: { options: [line, banned, queued], answer: queued, observeAt: debrief } }
  - { id: debrief }
goals:
  scaled: { object: { target: deployment/web, path: spec.replicas, equals: "4" }, stableFor: 0s }
  both: { like: { target: deployment/web, ready: true, has: { spec: { replicas: 4, template: { spec: { containers: [{ image: "nginx:1.29" }] } } } } }, stableFor: 0s }
  stopped: { containers: { pods: guard/guard-, count: 0 }, and: [{ object: { target: deployment/guard/guard, path: spec.replicas, equals: "0" } }], stableFor: 1s }
  tea:
    podsReady: { namespace: guard, selector: app=guard, count: 1, of: deployment/guard/guard }
    and: [{ exists: validatingwebhookconfiguration/guard }, { exists: pod/tea }]
    stableFor: 0s
  exempt:
    exists: pod/lab/webhook-disallow
    and: [{ succeeds: "kubectl run webhook-disallow -n default --image=nginx --dry-run=server 2>&1 | grep -q 'denied the request'" }]
    stableFor: 0s
shortCuts: { recreate: remark, impostor: right, withoutFile: right }
hints:
  - { say: scale, goals: [scaled] }
  - { say: current, goals: [both] }
  - { say: patch, goals: [both] }
  - { say: zero, goals: [stopped] }
  - { say: back, goals: [tea] }
  - { say: selector, goals: [exempt] }
  - { say: edit, goals: [exempt] }
presenter: { notes: true, checkpoints: [write, old-copy, admin, no-answer] }
