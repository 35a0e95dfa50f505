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
  terms: [Secret]
needs:
  commands: [kubectl get, kubectl create, kubectl apply, kubectl delete, kubectl describe, kubectl -o, kubectl -l, nano]
  terms: [ConfigMap, Deployment, pod, manifest, kubectl, container, event]
world:
  cluster: single
  manifests: [wifi.yaml, db.yaml]
picture: [secret/wifi]
steps:
  - { id: see, ask: { options: [key, anybody, nobody], answer: anybody, observeAt: decode, shownBy: [moonlight] } }
  - { id: decode }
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
    decoys: [["kubectl set env deployment/db POSTGRES_PASSWORD=other"]]
  - { id: lose }
  - { id: replace }
  - { id: fix, goals: [back] }
  - { id: debrief }
goals:
  created: { object: { target: secret/db, path: data.password, equals: ZXNwcmVzc28= }, stableFor: 0s }
  used:
    object: { target: deployment/db, path: "spec.template.spec.containers[0].env[name=POSTGRES_PASSWORD].valueFrom.secretKeyRef.name", equals: db }
    and:
      - { object: { target: deployment/db, path: status.updatedReplicas, equals: "1" } }
      - { object: { target: deployment/db, path: status.replicas, equals: "1" } }
      - { object: { target: deployment/db, path: status.readyReplicas, equals: "1" } }
    stableFor: 3s
  back:
    podsReady: { selector: app=db, count: 1, owned: true, runs: postgres }
    and:
      - { object: { target: deployment/db, path: "spec.template.spec.containers[0].env[name=POSTGRES_PASSWORD].valueFrom", has: secretKeyRef } }
      - { object: { target: deployment/db, path: status.updatedReplicas, equals: "1" } }
      - { object: { target: deployment/db, path: status.replicas, equals: "1" } }
      - { object: { target: deployment/db, path: status.readyReplicas, equals: "1" } }
    stableFor: 3s
hints:
  - { say: wrong, goals: [created], when: { exists: secret/db } }
  - { say: create, goals: [created] }
  - { say: lines, goals: [used] }
  - { say: apply, goals: [used] }
  - { say: events, goals: [back] }
  - { say: again, goals: [back] }
solutions:
  - ["kubectl create secret generic db --from-literal=password=espresso"]
decoys:
  - ["kubectl rollout restart deployment/db"]
  - ["kubectl rollout undo deployment/db"]
  - ["kubectl create secret generic db --from-literal=PASSWORD=espresso"]
