id: requests-and-limits
track: basics
level: 1
mode: learn
prerequisites: [first-probes]
minutes: 8
concepts: [requests, limits, scheduling]
skills: [resources]
certs: [CKAD/resource-requirements, CKA/resource-usage, KCNA/scheduling]
teaches:
  commands: [kubectl top, kubectl set resources]
  terms: [request, limit]
needs:
  commands: [kubectl get, kubectl describe, kubectl logs, kubectl apply, kubectl scale, kubectl set, kubectl -l, nano]
  terms: [Deployment, pod, container, node, scheduler, replica, kubectl, image]
world:
  cluster: |
    workers: 1
    addons: { metricsServer: true }
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], cpu: 5m, memory: 40Mi }
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], cpu: 20m, memory: 100Mi }
      cafe/photos:1.0: { listens: [8080], logs: [photos loaded], memory: 300Mi }
  manifests: [menu.yaml, web.yaml]
  files: [photos.yaml]
picture: [deployment/menu, deployment/web, nodes, resources]
controls: []
steps:
  - { id: see }
  - { id: top }
  - id: set
    goals: [sized]
    solution:
      - |-
        cat > web.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - name: web
                image: cafe/web:1.0
                resources:
                  requests:
                    cpu: 100m
                    memory: 128Mi
                  limits:
                    memory: 256Mi
        EOF
      - kubectl apply -f web.yaml
    decoys: [["kubectl set resources deployment/web --limits=memory=256Mi"]]
  - { id: predict, picture: [deployment/menu, nodes, resources], ask: { options: [all, waits, slow], answer: waits, observeAt: full } }
  - { id: full }
  - { id: room }
  - { id: sam, picture: [deployment/photos, nodes, resources] }
  - id: fix
    symptomOnly: true
    goals: [photos]
    marks: { at: deployment/photos, en: "needs 300Mi, above its limit", es: "necesita 300Mi, más que su límite" }
  - { id: debrief }
goals:
  sized:
    like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 256Mi } } }] } } } } }
    and:
      - { like: { target: deployment/web, ready: true } }
      - { manifest: { path: /root/web.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 256Mi } } }] } } } } } }
    stableFor: 1s
  photos:
    podsReady: { selector: app=photos, count: 1, owned: true, runs: cafe/photos }
    and:
      - { like: { target: deployment/photos, ready: true } }
    stableFor: 5s
shortCuts: { recreate: remark }
hints:
  - say: indent
    goals: [sized]
    when: { failed: "apply … web.yaml", object: { target: deployment/web, path: "spec.template.spec.containers[0].resources.limits.memory", equals: <none> } }
    unasked: true
  - { say: values, goals: [sized] }
  - { say: apply, goals: [sized] }
  - { say: reason, goals: [photos] }
  - { say: need, goals: [photos] }
  - { say: edit, goals: [photos] }
solutions:
  - ["sed -i 's/128Mi/400Mi/' photos.yaml", "kubectl apply -f photos.yaml"]
weak:
  - say: unlimited
    when: [{ like: { target: deployment/photos, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: { $any: [null, 0] } } } }] } } } } } }]
    run: ["sed -i '/limits:/,$d' photos.yaml", "kubectl apply -f photos.yaml"]
  - say: low
    when: [{ like: { target: deployment/photos, has: { spec: { template: { spec: { containers: [{ resources: { requests: { memory: { $atLeast: 0, $not: { $atLeast: 300M } } }, limits: { memory: { $atLeast: 1 } } } }] } } } } } }]
    run: ["sed -i '$s/128Mi/400Mi/; s/128Mi/129Mi/' photos.yaml", "kubectl apply -f photos.yaml"]
  - say: file
    keepsOpen: photos
    when: [{ manifest: { path: /root/photos.yaml, target: deployment/photos, applied: true }, met: false }]
    run: ["kubectl set resources deployment/photos --requests=memory=400Mi --limits=memory=400Mi"]
  - say: high
    when: [{ objects: { kind: pods, selector: app=photos, where: { spec: { containers: [{ resources: { requests: { memory: { $atLeast: 3Gi } } } }] } }, count: 0 }, met: false }]
    run: ["sed -i 's/128Mi/4Gi/' photos.yaml", "kubectl apply -f photos.yaml"]
decoys:
  - ["kubectl scale deployment menu --replicas=1", "kubectl rollout restart deployment/photos"]
  - ["sed -i 's/128Mi/256Mi/' photos.yaml", "kubectl apply -f photos.yaml"]
  - ["sed -i 's/128Mi/400Gi/' photos.yaml", "kubectl apply -f photos.yaml"]
