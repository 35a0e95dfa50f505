id: first-role
track: basics
level: 1
mode: learn
prerequisites: [first-namespace]
minutes: 8
concepts: [RBAC, ServiceAccount, Role, RoleBinding]
skills: [rbac]
certs: [CKA/rbac, CKAD/access-control, CKAD/service-accounts, KCNA/security]
teaches:
  commands: [kubectl auth, kubectl auth can-i, kubectl create role, kubectl create rolebinding]
  terms: [RBAC, ServiceAccount, API server]
needs:
  commands: [kubectl get, kubectl create, kubectl describe, kubectl apply, kubectl -n, nano]
  terms: [pod, Deployment, namespace, Secret, kubectl, control plane]
world:
  cluster: single
  manifests: [cafe.yaml]
  files: [pod-reader.yaml]
picture: [access/board/list/pods]
controls: []
steps:
  - { id: who }
  - { id: role }
  - id: grant
    picture: [access/board/list/pods, access/monitor/list/deployments.apps]
    goals: [granted]
    solution:
      - kubectl create role watcher --verb=list --resource=deployments
      - kubectl create rolebinding watcher --role=watcher --serviceaccount=default:monitor
    decoys:
      - ["kubectl create role watcher --verb=list --resource=deployments"]
      - ["kubectl create rolebinding watcher --clusterrole=view --serviceaccount=default:monitor"]
  - { id: predict, picture: [access/monitor/list/deployments.apps], ask: { options: ["all", "seen", "forbidden"], answer: forbidden, observeAt: elsewhere, shownBy: [Forbidden] } }
  - { id: elsewhere }
  - { id: sam, picture: [access/board/list/pods, access/monitor/list/deployments.apps] }
  - id: fix
    goals: [listed]
    marks: { at: role/pod-reader, en: "allows get, but not list", es: "permite get, pero no list" }
  - { id: debrief }
goals:
  granted:
    canI: { as: "system:serviceaccount:default:monitor", verb: list, resource: deployments.apps }
    and:
      - { rights: { as: "system:serviceaccount:default:monitor", only: [{ namespace: default, verbs: [get, list, watch], resources: [deployments.apps] }] } }
    stableFor: 0s
  listed:
    canI: { as: "system:serviceaccount:default:board", verb: list, resource: pods }
    and:
      - { rights: { as: "system:serviceaccount:default:board", only: [{ namespace: default, verbs: [get, list], resources: [pods] }] } }
    stableFor: 0s
hints:
  - { say: two, goals: [granted] }
  - { say: create, goals: [granted] }
  - { say: verb, goals: [listed] }
  - { say: edit, goals: [listed] }
solutions:
  - ["sed -i 's/\\[get\\]/[get, list]/' pod-reader.yaml", "kubectl apply -f pod-reader.yaml"]
  - ["kubectl create role pod-lister --verb=list --resource=pods", "kubectl create rolebinding pod-lister --role=pod-lister --serviceaccount=default:board"]
decoys:
  - ["sed -i 's/\\[get\\]/[\"*\"]/' pod-reader.yaml", "kubectl apply -f pod-reader.yaml"]
  - ["kubectl create clusterrolebinding board --clusterrole=cluster-admin --serviceaccount=default:board"]
