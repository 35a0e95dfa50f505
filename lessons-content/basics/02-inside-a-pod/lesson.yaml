id: inside-a-pod
track: basics
level: 1
mode: learn
prerequisites: [first-pod]
minutes: 7
concepts: [Pod, describe, logs, exec]
skills: [logs]
certs: [CKAD/container-logs, CKAD/debugging, CKA/container-output]
teaches:
  commands: [kubectl describe, kubectl logs, kubectl exec]
  terms: [event, kubelet, scheduler]
needs:
  commands: [kubectl get, kubectl run, kubectl delete]
  terms: [pod, container, image, node, kubectl, control plane]
world:
  cluster: single
  manifests: [pods.yaml]
  files: [crash.sh]
picture: [nodes, pod/web, containers]
controls: []
steps:
  - { id: kubelet }
  - { id: describe }
  - { id: logs }
  - { id: exec }
  - id: page
    picture: [nodes, pod/web, containers, volumes]
    goals: [page]
    solution: ["kubectl exec web -- sh -c 'echo Café Luna > /usr/share/nginx/html/index.html'"]
    decoys: [["kubectl exec web -- echo Cafe Luna > index.html"]]
  - { id: predict, ask: { options: [mine, original, error], answer: original, observeAt: restart, shownBy: ["Welcome to nginx"] } }
  - { id: restart }
  - id: database
    picture: [nodes, pod/web, pod/db, containers]
    goals: [database]
    marks: { at: pod/db, en: POSTGRES_PASSWORD is not set, es: falta POSTGRES_PASSWORD }
  - { id: debrief }
goals:
  page: { reach: { from: pod/web, to: "http://localhost/", says: Café Luna }, stableFor: 0s }
  database:
    like: { target: pod/db, has: { spec: { containers: [{ image: { $has: "postgres:17" } }] } }, ready: true }
    and:
      - { log: { pods: default/db, has: "ready to accept connections" } }
    stableFor: 3s
hints:
  - { say: enter, goals: [page] }
  - { say: write, goals: [page] }
  - { say: log, goals: [database] }
  - { say: variable, goals: [database] }
  - { say: replace, goals: [database] }
solutions:
  - ["kubectl logs db", "kubectl delete pod db", "kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=espresso"]
weak:
  - say: trust
    when: [{ like: { target: pod/db, has: { spec: { containers: [{ env: [{ name: POSTGRES_HOST_AUTH_METHOD, value: trust }] }] } } } }]
    run: ["kubectl delete pod db", "kubectl run db --image=postgres:17 --env=POSTGRES_HOST_AUTH_METHOD=trust"]
decoys:
  - ["kubectl delete pod db", "kubectl run db --image=postgres:17"]
  - ["kubectl delete pod db", "kubectl run db --image=postgres:17 -- sleep 3600"]
