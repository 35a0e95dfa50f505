id: first-secret
track: basics
level: 1
mode: learn
prerequisites: [first-configmap]
minutes: 8
concepts: [Secret, environment variables]
skills: [secrets]
certs: [CKA/configuration, CKAD/secrets, KCNA/security]
teaches:
  commands: [kubectl create secret, base64 -d]
  terms: [Secret]
needs:
  commands: [kubectl get, kubectl create, kubectl apply, kubectl delete, kubectl describe, kubectl -o, kubectl -l, nano, kubectl rollout]
  terms: [ConfigMap, Deployment, pod, manifest, kubectl, container, event]
world:
  cluster: single
  manifests: [wifi.yaml, till.yaml, db.yaml]
  files: [new-wifi.sh]
picture: [secret/wifi, deployment/till]
controls: []
steps:
  - { id: see, ask: { options: [key, anybody, nobody], answer: anybody, observeAt: decode, shownBy: [moonlight] } }
  - { id: decode }
  - { id: change }
  - id: create
    picture: [secret/db, deployment/db]
    goals: [created]
    solution: ["kubectl create secret generic db --from-literal=password=espresso"]
    decoys: [["kubectl create configmap db --from-literal=password=espresso"]]
  - id: use
    goals: [used]
    solution:
      - |-
        cat > db.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: db
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: db
          template:
            metadata:
              labels:
                app: db
            spec:
              containers:
              - name: db
                image: postgres:17
                env:
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db
                      key: password
        EOF
      - kubectl apply -f db.yaml
    decoys: [["kubectl set env deployment/db POSTGRES_PASSWORD=other"], ["kubectl set env deployment/db --from=secret/db --prefix=POSTGRES_"]]
  - { id: lose }
  - { id: replace }
  - id: fix
    goals: [back]
    marks: { at: secret/db, en: the pod's Secret is deleted, es: falta el Secret del pod }
  - { id: debrief }
goals:
  created:
    like: { target: secret/db, has: { stringData: { password: espresso } } }
    stableFor: 0s
  used:
    like: { target: deployment/db, has: { spec: { template: { spec: { $any: [{ containers: [{ env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: db } } }] }] }, { containers: [{ envFrom: [{ secretRef: { name: db } }], env: null }] }] } } } } }
    and:
      - { like: { target: deployment/db, ready: true } }
      - { podsReady: { selector: app=db, count: 1, of: deployment/db, runs: postgres } }
      - { manifest: { path: /root/db.yaml, target: deployment/db, lacks: espresso } }
      - { manifest: { path: /root/db.yaml, target: deployment/db, has: { spec: { template: { spec: { containers: [{ env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: db } } }] }] } } } }, applied: true } }
    stableFor: 3s
  back:
    podsReady: { selector: app=db, count: 1, of: deployment/db, runs: postgres }
    and:
      - { like: { target: deployment/db, has: { spec: { template: { spec: { $any: [{ containers: [{ env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: db } } }] }] }, { containers: [{ envFrom: [{ secretRef: { name: db } }], env: null }] }] } } } } } }
      - { like: { target: secret/db, has: { $any: [{ stringData: { password: espresso } }, { stringData: { $has: '"espresso"' } }] } } }
      - { like: { target: deployment/db, ready: true } }
      - { file: { host: laptop, path: /root/db.yaml, lacks: espresso } }
      - { succeeds: "kubectl exec deployment/db -- printenv POSTGRES_PASSWORD | grep -x espresso" }
    stableFor: 3s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [created], when: { exists: secret/db } }
  - { say: create, goals: [created] }
  - { say: lines, goals: [used] }
  - { say: apply, goals: [used] }
  - { say: events, goals: [back] }
  - { say: again, goals: [back] }
  - { say: stale, goals: [back], when: { exists: secret/db } }
solutions:
  - ["kubectl create secret generic db --from-literal=password=espresso"]
decoys:
  - ["kubectl rollout restart deployment/db"]
  - ["kubectl rollout undo deployment/db"]
  - ["kubectl create secret generic db --from-literal=PASSWORD=espresso"]
  - ["kubectl create secret generic db --from-literal=password=latte"]
