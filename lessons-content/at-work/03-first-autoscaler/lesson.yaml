id: first-autoscaler
track: at-work
level: 1
mode: learn
prerequisites: [requests-and-limits]
minutes: 9
concepts: [HorizontalPodAutoscaler, HPA, autoscaling, requests, metrics-server]
skills: [autoscaling]
certs: [CKA/autoscaling, CKAD/resource-requirements]
teaches:
  commands: [kubectl autoscale, kubectl get hpa]
  terms: [HorizontalPodAutoscaler]
needs:
  commands: [kubectl get, kubectl top, kubectl apply, kubectl delete, kubectl scale, kubectl describe, nano]
  terms: [Deployment, Service, pod, container, replica, request, limit, manifest, node, kubectl]
world:
  cluster: |
    workers: 1
    addons: { metricsServer: true }
    images:
      cafe/menu:1.0: { listens: [80], readyAfter: 0s, stopsAfter: 2s, cpu: 2m, cpuPerRequest: 179ms, logs: [menu 1.0 started], http: { /: "Menu\n" } }
      cafe/web:1.0: { listens: [80], readyAfter: 0s, stopsAfter: 2s, cpu: 2m, cpuPerRequest: 150ms, logs: [web 1.0 started], http: { /: "Cafe Luna\n" } }
  manifests: [menu.yaml, web.yaml, services.yaml]
  files: [crowd.yaml, fans.yaml]
  # metrics-server needs two measurements of a pod.
  settle: 50s
picture: [service/menu, hpa/menu]
premises:
  scaled:
    like: { target: hpa/menu, has: { spec: { scaleTargetRef: { name: menu }, minReplicas: 1, maxReplicas: 6, behavior: null, metrics: [{ resource: { name: cpu, target: { averageUtilization: 50 } } }] } } }
    and:
      - { like: { target: deployment/menu, has: { spec: { replicas: { $atLeast: 1 }, template: { spec: { containers: [{ resources: { requests: { cpu: 200m } } }] } } } } } }
  quiet: { objects: { kind: pods, where: { metadata: { name: crowd } }, count: 0 } }
steps:
  - { id: see, controls: [] }
  - { id: create, creates: [hpa/menu] }
  - { id: count, ask: { options: [two, four, six], answer: four, observeAt: rush, shownBy: ["4/4"] } }
  - { id: rush }
  - { id: share }
  - { id: owner }
  - { id: after, ask: { options: [none, one, four], answer: four, observeAt: leave } }
  - { id: leave }
  - { id: later, premise: [scaled, quiet], holdClock: true }
  - id: own
    picture: [service/web, hpa/web]
    goals: [autoscaled]
    solution: ["kubectl autoscale deployment web --cpu=60% --min=1 --max=4"]
    decoys: [["kubectl scale deployment web --replicas=4"], ["kubectl autoscale deployment web --min=1 --max=4"]]
  - { id: concert }
  - id: fix
    goals: [sized, free, follows]
    marks: { at: deployment/web, goal: sized, en: no CPU request, es: sin request de CPU }
  - { id: debrief }
goals:
  autoscaled:
    like: { target: hpa/web, has: { spec: { scaleTargetRef: { kind: Deployment, name: web }, minReplicas: 1, maxReplicas: 4, metrics: [{ resource: { name: cpu, target: { averageUtilization: 60 } } }] } } }
    stableFor: 0s
  sized:
    like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 200m } } }] } } } } }
    and:
      - { manifest: { path: /root/web.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 200m } } }] } } } } } }
    stableFor: 0s
  free:
    # `manifest` would see the default of `replicas`.
    succeeds: |-
      test -s /root/web.yaml || found 'web.yaml is missing or empty.' 'web.yaml no existe o está vacío.'
      ! grep -qE '^[^#]*replicas' /root/web.yaml ||
      found 'web.yaml sets replicas, so each apply overrules the HPA.' 'web.yaml fija replicas, y cada apply pisa el número del HPA.'
    stableFor: 0s
  follows:
    object: { target: hpa/web, path: "status.conditions[type=ScalingActive].status", equals: "True" }
    and:
      - { like: { target: hpa/web, has: { spec: { minReplicas: 1 }, status: { desiredReplicas: { $atLeast: 2 } } } } }
      - { podsReady: { selector: app=web, count: 2, of: deployment/web, runs: cafe/web } }
    stableFor: 2s
shortCuts: { recreate: remark }
hints:
  - { say: again, goals: [autoscaled], when: { exists: hpa/web } }
  - { say: form, goals: [autoscaled] }
  - { say: indent, goals: [sized], when: { failed: "apply … web.yaml" }, unasked: true }
  - { say: copy, goals: [sized] }
  - { say: request, goals: [sized] }
  - { say: field, goals: [free] }
  - { say: line, goals: [free] }
  - { say: wait, goals: [follows] }
solutions:
  - - "sed -i '/replicas:/d' web.yaml"
    - "tail -n 3 menu.yaml >> web.yaml"
    - kubectl apply -f web.yaml
    - sleep 60
  - - "sed -i '/replicas:/d' web.yaml"
    - kubectl apply set-last-applied -f web.yaml
    - "tail -n 3 menu.yaml >> web.yaml"
    - kubectl apply -f web.yaml
    - sleep 60
decoys:
  - ["kubectl scale deployment web --replicas=3"]
  - ["kubectl set resources deployment web --requests=cpu=200m"]
  - ["tail -n 3 menu.yaml >> web.yaml", "kubectl apply -f web.yaml"]
  - ["sed -i '/replicas:/d' web.yaml", "tail -n 3 menu.yaml >> web.yaml"]
presenter: { notes: true, checkpoints: [see, after, own] }
