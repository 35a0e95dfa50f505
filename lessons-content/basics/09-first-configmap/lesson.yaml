id: first-configmap
track: basics
level: 1
mode: learn
prerequisites: [service-names]
minutes: 7
concepts: [ConfigMap, environment variables]
skills: [configmaps]
certs: [CKA/configuration, CKAD/configmaps]
teaches:
  commands: [kubectl create configmap, kubectl rollout restart]
  terms: [ConfigMap]
needs:
  commands: [kubectl get, kubectl create, kubectl exec, kubectl apply, kubectl rollout, kubectl describe, kubectl delete, kubectl -o, nano, kubectl edit, kubectl scale]
  terms: [Deployment, pod, container, image, rollout, kubectl]
world:
  cluster: single
  manifests: [cafe.yaml, web.yaml]
  files: [tuesday.sh, wednesday.sh]
picture: [configmap/hours, deployment/door]
controls: []
steps:
  - { id: see }
  - id: create
    picture: [configmap/today, deployment/web]
    goals: [created]
    solution: ["kubectl create configmap today --from-literal=SPECIAL=cheesecake"]
    decoys: [["kubectl create configmap today --from-literal=special=cheesecake"]]
  - id: use
    goals: [used]
    solution:
      - |-
        cat > web.yaml <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 2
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
                image: hashicorp/http-echo:1.0
                args: ["-text=Special of the day: $(SPECIAL)"]
                envFrom:
                - configMapRef:
                    name: today
        EOF
      - kubectl apply -f web.yaml
    decoys: [["kubectl set env deployment/web SPECIAL=cheesecake"]]
  - { id: page }
  - { id: sam, picture: [configmap/today, deployment/web] }
  - id: fix
    symptomOnly: true
    goals: [fresh]
    marks: { at: deployment/web, en: pods keep the old ConfigMap value, es: los pods guardan el valor viejo }
  - { id: copies }
  - { id: renew, waitFor: { share: { from: pod/client, to: "http://web/", says: flan, percent: 100 }, and: [{ like: { target: deployment/web, ready: true } }] } }
  - { id: debrief }
goals:
  created: { object: { target: configmap/today, path: data.SPECIAL, equals: cheesecake }, stableFor: 0s }
  used:
    reach: { from: pod/client, to: "http://web/", says: cheesecake }
    and:
      - { like: { target: deployment/web, has: { spec: { template: { spec: { $any: [{ containers: [{ envFrom: [{ configMapRef: { name: today } }] }] }, { containers: [{ env: [{ valueFrom: { configMapKeyRef: { name: today } } }] }] }] } } } } } }
      - { object: { target: deployment/web, path: "spec.template.spec.containers[0].env[name=SPECIAL].value", equals: <none> } }
      - { like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ args: { $has: "$(SPECIAL)" } }] } } } } } }
      - { like: { target: deployment/web, ready: true } }
      - { manifest: { path: /root/web.yaml, target: deployment/web, has: { spec: { template: { $has: today } } }, applied: true } }
    stableFor: 1s
  fresh:
    share: { from: pod/client, to: "http://web/", says: brownie, percent: 100 }
    and:
      - { like: { target: deployment/web, has: { spec: { template: { spec: { $any: [{ containers: [{ envFrom: [{ configMapRef: { name: today } }] }] }, { containers: [{ env: [{ valueFrom: { configMapKeyRef: { name: today } } }] }] }] } } } } } }
      - { object: { target: configmap/today, path: data.SPECIAL, equals: brownie } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [created], when: { exists: configmap/today } }
  - { say: create, goals: [created] }
  - { say: indent, goals: [used] }
  - { say: apply, goals: [used] }
  - { say: check, goals: [fresh] }
  - { say: age, goals: [fresh] }
  - { say: restart, goals: [fresh] }
solutions:
  - ["kubectl rollout restart deployment/web"]
  - ["kubectl delete pods -l app=web"]
weak:
  - say: fixed
    keepsOpen: fresh
    when: [{ object: { target: deployment/web, path: "spec.template.spec.containers[0]", has: brownie } }]
    run: ["kubectl set env deployment/web SPECIAL=brownie"]
decoys:
  - ["kubectl apply -f web.yaml"]
  - ["kubectl delete $(kubectl get pods -l app=web -o name | head -1)"]
  - ["kubectl create configmap other --from-literal=SPECIAL=brownie", "kubectl set env deployment/web --from=configmap/other", "kubectl patch configmap today -p '{\"data\":{\"SPECIAL\":\"soup\"}}'"]
