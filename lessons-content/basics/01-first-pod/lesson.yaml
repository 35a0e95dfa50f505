id: first-pod
track: basics
level: 1
mode: learn
minutes: 5
concepts: [Pod, node, kubectl]
skills: [pods]
certs: [KCNA/core-concepts, KCNA/containers, CKAD/workload-types]
teaches:
  commands: [kubectl get, kubectl run, kubectl delete]
  terms: [node, control plane, kubectl, pod, container, image, namespace]
world:
  cluster: small
  manifests: [cache.yaml]
  files: [crash.sh]
picture: [nodes, pod/cache, pod/web, containers, addresses]
steps:
  - { id: cluster, picture: [nodes] }
  - { id: pod, picture: [nodes, pod/cache, containers, addresses] }
  - id: run
    picture: [nodes, pod/cache, pod/web, containers, addresses]
    goals: [running]
    solution: ["kubectl run web --image=nginx:1.27"]
    decoys: [["kubectl run web --image=redis:7"], ["kubectl run site --image=nginx:1.27"]]
  - { id: crash, controls: [{ at: pod/web, en: Crash, es: Tumbar, run: sh crash.sh }] }
  - { id: predict, controls: [], ask: { options: [back, gone, stopped], answer: gone, observeAt: delete } }
  - { id: delete }
  - { id: again, goals: [newer] }
  - { id: debrief }
goals:
  running:
    object: { target: pod/web, path: status.phase, equals: Running }
    and:
      - { like: { target: pod/web, has: { spec: { containers: [{ image: { $has: "nginx:1.27" } }] } } } }
      - { reach: { from: pod/web, to: "http://localhost/" } }
    stableFor: 1s
  newer:
    object: { target: pod/web, path: status.phase, equals: Running }
    and:
      - { like: { target: pod/web, has: { spec: { containers: [{ image: { $has: "nginx:1.28" } }] } } } }
      - { reach: { from: pod/web, to: "http://localhost/" } }
    stableFor: 1s
hints:
  - { say: taken, goals: [running], when: { exists: pod/web } }
  - { say: parts, goals: [running] }
  - { say: run, goals: [running] }
  - { say: old, goals: [newer], when: { exists: pod/web } }
  - { say: again, goals: [newer] }
solutions:
  - ["kubectl run web --image=nginx:1.28"]
decoys:
  - ["kubectl run web --image=nginx:1.27"]
  - ["kubectl run web --image=nginx:1.28 -- sleep 3600"]
