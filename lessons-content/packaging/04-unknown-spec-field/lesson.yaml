id: unknown-spec-field
track: packaging
level: 2
minutes: 8
prerequisites: [another-operation]
concepts: [Helm, CustomResourceDefinition, schema]
skills: [custom-resources, helm]
teaches: { terms: [CRD] }
needs: { commands: [helm upgrade, helm history, kubectl explain, kubectl apply], terms: [kubectl] }
certs: [CKA/helm-kustomize, CKA/operators, CKAD/custom-resources, CKAD/helm]
mode: fix
sources: ["seaweedfs/seaweedfs-operator#203", "mogenius/renovate-operator#136"]
world:
  cluster: small
  clock: "10:00"
  settle: 12s
  files: [Chart.yaml, hive-kind.yaml, roof.yaml]
  breaks:
    - { at: 0s, run: "mkdir -p bees/crds bees/templates && mv Chart.yaml bees && mv hive-kind.yaml bees/crds && mv roof.yaml bees/templates && helm install bees ./bees" }
    - { at: 3s, clock: "13:30", run: "sed -i 's/version: 1.0.0/version: 2.0.0/' bees/Chart.yaml; sed -i 's/\\( *\\)place: { type: string }/&\\n\\1alarmAt: { type: integer }/' bees/crds/hive-kind.yaml; echo '  alarmAt: 38' >> bees/templates/roof.yaml" }
picture: [release/bees, hive/roof, crd/hives.bees.example]
marks: { at: crd/hives.bees.example, en: "lacks alarmAt: helm upgrade skips crds/", es: "sin alarmAt: helm upgrade omite crds/" }
changeLog:
  - { en: "13:30 bees: chart 2.0.0 released, with a heat alarm", es: "13:30 bees: sale el chart 2.0.0, con una alarma de calor" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [one, two, none], answer: two, observeAt: try, shownBy: ["failed"] } }
  - { id: try }
  - { id: schema }
  - { id: suspect, ask: { options: [chart, helm, cluster], answer: cluster, evidence: ["field not declared in schema"], observeAt: fix } }
  - { id: fix, goals: [alarm, deployed] }
  - { id: debrief }
goals:
  alarm: { object: { target: hive/roof, path: spec.alarmAt, equals: "38" }, stableFor: 3s }
  deployed:
    release: { name: bees }
    and:
      - { succeeds: "helm get manifest bees | grep -q alarmAt" }
    stableFor: 3s
hints:
  - { when: { failed: "server-side -f bees/crds" }, say: conflict, until: { object: { target: customresourcedefinition/hives.bees.example, path: spec.versions, has: alarmAt } } }
  - { when: { run: "apply … crds" }, say: upgrade }
  - { when: { notRun: "explain" }, say: compare, until: { object: { target: customresourcedefinition/hives.bees.example, path: spec.versions, has: alarmAt } } }
  - { say: folder, until: { object: { target: customresourcedefinition/hives.bees.example, path: spec.versions, has: alarmAt } } }
  - { say: command, until: { object: { target: customresourcedefinition/hives.bees.example, path: spec.versions, has: alarmAt } } }
solutions:
  - ["kubectl apply -f bees/crds", "helm upgrade bees ./bees"]
  - ["kubectl apply --server-side --force-conflicts -f bees/crds", "helm upgrade bees ./bees"]
  - ["kubectl replace -f bees/crds/hive-kind.yaml", "helm upgrade bees ./bees"]
weak:
  # A CRD that was updated has a later generation; one that knows the new field in its first was created again.
  - say: everything-gone
    keepsOpen: alarm
    when: [{ object: { target: customresourcedefinition/hives.bees.example, path: metadata.generation, equals: "1" } }]
    run: ["kubectl delete crd hives.bees.example", "helm uninstall bees", "helm install bees ./bees"]
decoys:
  - ["helm upgrade bees ./bees"]
  - ["helm upgrade bees ./bees --server-side=false"]
  - ["helm rollback bees 1"]
presenter: { notes: true, checkpoints: [look, fix] }
