id: claim-terminating
track: storage
level: 1
minutes: 5
prerequisites: [claim-pending]
concepts: [PersistentVolumeClaim, finalizers, pvc-protection]
certs: [CKA/volume-claims]
mode: fix
sources: ["stackoverflow.com/questions/51358856"]
world:
  cluster: "addons: { localPath: true }"
  seed: 8
  clock: "Fri 13:00"
  settle: 12s
  manifests: [booth.yaml]
  timeline:
    - { at: 0s, clock: "Fri 22:00", run: "kubectl apply -f look-inside.yaml" }
    - { at: 6s, clock: "Sat 09:00", run: "kubectl delete deployment booth; kubectl delete pvc photos --wait=false" }
    - { at: 10s, clock: "Sat 13:30", run: "kubectl apply -f booth.yaml" }
  files: [look-inside.yaml]
changeLog:
  - { en: "Fri 22:00 booth: Ana and Luis have all their pictures; copied by Sam", es: "vie 22:00 booth: Ana y Luis ya tienen todas sus fotos; las copió Sam" }
  - { en: "Sat 09:00 booth: cleared away, with its disk, for the next couple", es: "sáb 09:00 booth: retirada, con su disco, para la próxima pareja" }
  - { en: "Sat 13:30 booth: set up again", es: "sáb 13:30 booth: montada otra vez" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [gone, stays, pods], answer: stays, observeAt: try, shownBy: ["photos Terminating"] } }
  - { id: try }
  - { id: suspect, ask: { options: [slow, stuck, used], answer: used, evidence: ["look-inside"], observeAt: fix } }
  - { id: fix, goals: [booth, disk] }
  - { id: debrief }
goals:
  booth:
    podsReady: { selector: app=booth, count: 1, owned: true }
    and:
      - { object: { target: deployment/booth, path: spec.template.spec.volumes, has: persistentVolumeClaim } }
    stableFor: 3s
  disk:
    object: { target: persistentvolumeclaim/photos, path: status.phase, equals: Bound }
    and:
      - { object: { target: persistentvolumeclaim/photos, path: metadata.deletionTimestamp, equals: "<none>" } }
    stableFor: 3s
hints:
  - { when: { exists: persistentvolumeclaim/photos, met: false }, say: again }
  - { when: { notRun: "describe pvc" }, say: where }
  - { when: { exists: pod/look-inside }, say: who }
  - { say: again }
solutions:
  - ["kubectl delete pod look-inside", "sleep 2", "kubectl apply -f booth.yaml"]
  - ["kubectl delete -f look-inside.yaml", "kubectl replace --force -f booth.yaml"]
weak:
  - say: by-force
    when: [{ exists: pod/look-inside }]
    run: ["kubectl patch pvc photos --type=merge -p '{\"metadata\":{\"finalizers\":null}}'", "sleep 2", "kubectl apply -f booth.yaml"]
decoys:
  - ["kubectl delete pod -l app=booth --wait=false"]
  - ["kubectl delete pvc photos --wait=false", "kubectl apply -f booth.yaml"]
  - ["kubectl patch deployment booth -p '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node-1\"}}}}'"]
presenter: { notes: true, checkpoints: [look, fix] }
