id: api-server
track: apiserver
level: 1
prerequisites: [first-look]
concepts: [API server, authentication, authorization, admission webhooks, resourceVersion, failurePolicy, namespaceSelector]
skills: [api-server, admission]
teaches: { commands: [kubectl replace, kubectl wait], terms: [API server, etcd, watch, certificate, admission, webhook] }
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
  - "k8s.io/apiserver, pkg/storage/cacher/watch_cache.go: getAllEventsSinceLocked"
  - "kubernetes/kubernetes, plugin/pkg/auth/authorizer/rbac/rbac.go: Authorize"
  - "kubernetes/kubernetes, pkg/apis/admissionregistration/v1/defaults.go: SetDefaults_ValidatingWebhook"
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
picture: [close-up/api-server, deployment/web]
requests: visitor
steps:
  - { id: write, slowly: true, goals: [scaled], solution: ["kubectl scale deployment web --replicas=4"] }
  - { id: which-error, ask: { options: [unauthorized, forbidden, invalid], answer: forbidden, observeAt: three-users, shownBy: ["cannot create resource"] } }
  - { id: three-users }
  - { id: old-copy, ask: { options: [wins, merged, refused], answer: refused, observeAt: conflict, shownBy: ["the object has been modified"] } }
  - id: conflict
    goals: [both]
    solution: ["kubectl set image deployment web nginx=nginx:1.29"]
    decoys:
      - ["kubectl apply -f copy.yaml"]
      - ["grep -v ' resourceVersion:' copy.yaml | kubectl replace -f -"]
      - ["kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: hers, image: nginx:1.29, command: [sleep, infinity]}]}}}'"]
  - { id: webhook, introduces: [admission], slowly: true }
  - { id: no-answer, ask: { options: [unchecked, pending, refused], answer: refused, observeAt: harmless, shownBy: ["failed calling webhook"] } }
  - { id: harmless, picture: [close-up/api-server, deployment/guard/guard] }
  - id: lab
    goals: [guarding, exempt]
    solution:
      - "kubectl scale deployment guard -n guard --replicas=1"
      - "sed -i 's/\\[guard]/[guard, lab]/' webhook.yaml; kubectl apply -f webhook.yaml"
      - "kubectl run webhook-disallow --image=nginx -n lab"
    decoys:
      - ["kubectl delete -f webhook.yaml", "kubectl scale deployment guard -n guard --replicas=1", "kubectl run webhook-disallow --image=nginx -n lab"]
      - ["sed 's/: Fail/: Ignore/' webhook.yaml | kubectl apply -f -", "kubectl run webhook-disallow --image=nginx -n lab"]
      - ["kubectl delete -f webhook.yaml", "kubectl run webhook-disallow --image=nginx -n lab", "kubectl scale deployment guard -n guard --replicas=1", "kubectl apply -f webhook.yaml"]
      - ["sed 's/: Fail/: Ignore/' webhook.yaml | kubectl apply -f -", "kubectl run webhook-disallow --image=nginx -n lab", "kubectl scale deployment guard -n guard --replicas=1"]
  - { id: debrief }
goals:
  scaled: { object: { target: deployment/web, path: spec.replicas, equals: "4" }, stableFor: 0s }
  both: { like: { target: deployment/web, ready: true, has: { spec: { replicas: 4, template: { spec: { containers: { $only: [{ image: "nginx:1.29" }] } } } } } }, stableFor: 0s }
  guarding: { podsReady: { namespace: guard, selector: app=guard, count: 1, of: deployment/guard/guard }, stableFor: 0s }
  exempt:
    exists: pod/lab/webhook-disallow
    and:
      # Only etcd knows that the name is taken, so this error shows that admission has let the pod pass.
      - succeeds: |
          try() { kubectl run webhook-disallow -n $1 --image=nginx --dry-run=server 2>&1; }
          try lab | grep -q 'already exists' || found 'The API server still asks guard about the pods of lab.' 'El API server aún consulta a guard por los pods de lab.'
          try default | grep -q 'denied the request' || found 'The webhook guard does not refuse the pod in default.' 'El webhook guard no rechaza el pod en default.'
    stableFor: 0s
solutions:
  - - "kubectl scale deployment guard -n guard --replicas=1"
    - "kubectl label namespace lab guard=off"
    - "sed -i '/NotIn/a\\      - { key: guard, operator: DoesNotExist }' webhook.yaml; kubectl apply -f webhook.yaml"
    - "kubectl run webhook-disallow --image=nginx -n lab"
weak:
  - say: locked-out
    when: [{ succeeds: "kubectl run webhook-disallow -n guard --image=nginx --dry-run=server 2>&1 | grep -q 'denied the request'" }]
    run:
      - "kubectl scale deployment guard -n guard --replicas=1; kubectl rollout status deployment guard -n guard"
      - "sed -i 's/\\[guard]/[lab]/' webhook.yaml; kubectl apply -f webhook.yaml"
      - "kubectl run webhook-disallow --image=nginx -n lab"
shortCuts: { recreate: remark, impostor: right, withoutFile: right }
hints:
  - { say: scale, goals: [scaled] }
  - { say: current, goals: [both] }
  - { say: patch, goals: [both] }
  - { say: back, goals: [guarding], until: { object: { target: deployment/guard/guard, path: spec.replicas, equals: "1" } } }
  - { say: selector, goals: [exempt] }
  - { say: edit, goals: [exempt] }
presenter: { notes: true, checkpoints: [write, old-copy, webhook, no-answer] }
