id: right-password
track: kubelet
level: 1
minutes: 7
prerequisites: [config-error]
concepts: [Secret, base64, stringData, environment variables]
skills: [secrets]
needs: { commands: [kubectl logs, kubectl get, kubectl -o, kubectl rollout, kubectl describe, kubectl edit], terms: [Deployment, kubectl, Secret, pod] }
certs: [CKA/configuration, CKAD/secrets]
mode: symptom
sources: ["kubernetes/website#347"]
world:
  cluster: small
  clock: "08:55"
  settle: 25s
  manifests: [db.yaml, secret.yaml, loans.yaml]
picture: [deployment/loans, secret/loans]
marks: { at: secret/loans, en: password ends in a line break, es: la contraseña acaba en salto de línea }
changeLog:
  - { en: "08:50 loans: new password, the same one in the database and in the Secret; typed, not copied", es: "08:50 loans: contraseña nueva, la misma en la base de datos y en el Secret; tecleada, no copiada" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [open] }
  - { id: debrief }
goals:
  open: { podsReady: { namespace: default, selector: app=loans, count: 1, of: deployment/loans, runs: psql, probe: /tmp/open }, stableFor: 4s }
forbid: [{ deleted: deployment/db }, { deleted: deployment/loans }]
shortCuts: { recreate: refuse }
hints:
  - { when: { object: { target: secret/loans, path: data.password, equals: bW9ieS1kaWNr } }, say: old-copy }
  - { when: { notRun: "od -c" }, say: look-closely, until: { object: { target: secret/loans, path: data.password, equals: bW9ieS1kaWNr } } }
  - { say: count, until: { object: { target: secret/loans, path: data.password, equals: bW9ieS1kaWNr } } }
  - { say: plain, until: { object: { target: secret/loans, path: data.password, equals: bW9ieS1kaWNr } } }
  - { say: field, until: { object: { target: secret/loans, path: data.password, equals: bW9ieS1kaWNr } } }
solutions:
  - ["kubectl patch secret loans -p '{\"stringData\":{\"password\":\"moby-dick\"}}'", "kubectl rollout restart deployment loans"]
  - ["kubectl delete secret loans", "kubectl create secret generic loans --from-literal=password=moby-dick", "kubectl delete pod -l app=loans --wait=false"]
  - ["sed -i \"s/password: .*/password: $(echo -n moby-dick | base64)/\" secret.yaml", "kubectl apply -f secret.yaml", "kubectl rollout restart deployment loans"]
weak:
  - say: in-the-open
    keepsOpen: open
    when: [{ like: { target: deployment/loans, has: { spec: { template: { spec: { $has: moby-dick } } } } } }]
    run: ["kubectl patch deployment loans --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/env/2\",\"value\":{\"name\":\"PGPASSWORD\",\"value\":\"moby-dick\"}}]'"]
  - say: other-password
    keepsOpen: open
    when:
      - { like: { target: secret/loans, has: { stringData: { password: moby-dick } } }, met: false }
      - { like: { target: deployment/loans, has: { spec: { template: { spec: { containers: [{ env: [{ valueFrom: { secretKeyRef: { name: loans, key: password } } }] }] } } } } } }
    run: ["kubectl patch deployment db -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"postgres\",\"env\":[{\"name\":\"POSTGRES_PASSWORD\",\"value\":\"moby-dick\\n\"}]}]}}}}'"]
decoys:
  - ["kubectl rollout restart deployment loans"]
  - ["kubectl rollout restart deployment db"]
  - ["kubectl patch secret loans -p '{\"stringData\":{\"password\":\"moby-dick\"}}'"]
  - ["kubectl patch secret loans -p \"{\\\"data\\\":{\\\"password\\\":\\\"$(echo moby-dick | base64)\\\"}}\"", "kubectl rollout restart deployment loans"]
  - ["kubectl patch deployment loans --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
