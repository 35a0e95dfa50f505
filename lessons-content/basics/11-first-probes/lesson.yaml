id: first-probes
track: basics
level: 1
mode: learn
prerequisites: [first-secret]
minutes: 10
concepts: [readiness probe, liveness probe]
skills: [probes]
certs: [CKA/self-healing, CKAD/probes]
teaches:
  commands: [kubectl get pods]
  terms: [probe]
needs:
  commands: [kubectl get, kubectl exec, kubectl rollout, kubectl apply, kubectl -l, nano]
  terms: [Deployment, Service, pod, container, rollout, kubelet, kubectl, image]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0:
        listens: [5000]
        readyAfter: 3s
        logs: [listening on port 5000]
        writes: { /tmp/ready: "" }
        http: { /: "Menu 1.0: espresso, tea, cake\n" }
        calls:
          # It passes while the file exists and the menu's own page answers.
          /ready:
            url: http://localhost:5000/${file:/tmp/ready}
            answer: { body: "ok\n" }
            failure: { status: 503, body: "not ready\n", log: "not ready: /tmp/ready is missing" }
      cafe/web:1.0: { listens: [8080], readyAfter: 10s, stopsAfter: 2s, logs: ["warming up for 10 seconds, then listening on port 8080"], http: { /: "Cafe Luna\n", /healthz: "ok\n" } }
  manifests: [cafe.yaml, web.yaml]
  files: [web-live.yaml]
picture: [pod/visitor, service/menu, probes]
controls:
  - { at: pod/menu-1, en: Make menu-1 unready, es: Retirar menu-1, run: "kubectl exec menu-1 -- rm /tmp/ready" }
  - { at: pod/menu-1, en: Restore, es: Reponer, run: "kubectl exec menu-1 -- touch /tmp/ready" }
  - { at: pod/menu-2, en: Freeze, es: Congelar, run: "kubectl exec menu-2 -- pkill -STOP menu" }
steps:
  - { id: see }
  - { id: guess, controls: [], ask: { options: [restarted, replaced, spared], answer: spared, observeAt: unready } }
  - { id: unready }
  - { id: again, waitFor: { like: { target: pod/menu-1, ready: true } } }
  - { id: hang, picture: [pod/visitor, service/menu, containers, probes], waitFor: { like: { target: pod/menu-2, ready: true, has: { status: { containerStatuses: [{ restartCount: { $atLeast: 1 } }] } } }, stableFor: 5s } }
  - id: without
    picture: [pod/customer, service/web, probes]
    waitFor:
      like: { target: deployment/web, has: { spec: { template: { metadata: { annotations: { $has: restartedAt } } } } } }
      and: [{ reach: { from: pod/customer, to: "http://web/", status: 200 } }]
      stableFor: 3s
  - id: add
    offstage: true
    waitFor: { podsReady: { selector: app=web, count: 1, probe: /healthz }, stableFor: 6s }
    goals: [probed]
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
                readinessProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
        EOF
      - kubectl apply -f web.yaml
    decoys: [["printf '        readinessProbe: { httpGet: { path: /healthz, port: 5000 } }\\n' >> web.yaml", "kubectl apply -f web.yaml"]]
  - { id: predict, ask: { options: [late, loop, waits], answer: loop, observeAt: live } }
  - { id: live, picture: [deployment/web, containers, probes] }
  - id: fix
    goals: [patient]
    waitFor: { like: { target: deployment/web, ready: true }, stableFor: 12s }
    marks: { at: deployment/web, en: the probe gives it no time to start, es: la sonda no le deja arrancar }
  - { id: debrief, picture: [pod/customer, service/web, probes] }
goals:
  probed:
    podsReady: { selector: app=web, count: 1, owned: true, runs: cafe/web, probe: /healthz }
    and:
      - { like: { target: deployment/web, ready: true } }
      - { manifest: { path: /root/web.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ readinessProbe: {} }] } } } }, applied: true } }
    stableFor: 1s
  patient:
    like: { target: deployment/web, ready: true }
    and:
      - { podsReady: { selector: app=web, count: 1, owned: true, runs: cafe/web, probe: /healthz } }
      - { like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ livenessProbe: { $has: /healthz } }] } } } } } }
      - { manifest: { path: /root/web-live.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ readinessProbe: {}, livenessProbe: {} }] } } } }, applied: true } }
      - experiment:
          on: deployment/web
          run: |
            hang; restarts_within 300 || found \
              'In a copy of your cluster, the pod hung, and five minutes later it had not been restarted.' \
              'En una copia de tu clúster, el pod se colgó, y a los cinco minutos seguía sin reiniciarse.'
    stableFor: 3s
shortCuts: { recreate: remark }
hints:
  - { say: values, goals: [probed] }
  - { say: apply, goals: [probed] }
  - { say: time, goals: [patient] }
  - { say: edit, goals: [patient] }
solutions:
  - ["sed -i 's/initialDelaySeconds: 0/initialDelaySeconds: 20/' web-live.yaml", "kubectl apply -f web-live.yaml"]
  - ["echo '        startupProbe: { httpGet: { path: /healthz, port: 8080 }, failureThreshold: 6 }' >> web-live.yaml", "kubectl apply -f web-live.yaml"]
decoys:
  - ["kubectl rollout undo deployment/web"]
  - ["kubectl rollout restart deployment/web"]
  - ["sed -i 's/initialDelaySeconds: 0/initialDelaySeconds: 600/' web-live.yaml", "kubectl apply -f web-live.yaml"]
presenter: { notes: true, checkpoints: [see, hang, without, predict] }
