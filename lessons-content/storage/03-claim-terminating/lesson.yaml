id: claim-terminating
track: storage
level: 1
minutes: 5
prerequisites: [claim-pending]
concepts: [PersistentVolumeClaim, finalizers, pvc-protection]
skills: [keeping-data]
needs: { commands: [kubectl get, kubectl -l, kubectl apply, kubectl describe, kubectl delete], terms: [Deployment, kubectl, PersistentVolumeClaim, pod, volume] }
certs: [CKA/volume-claims]
mode: symptom
sources: ["opendevstack/ods-pipeline#647"]
world:
  cluster: "addons: { localPath: true }"
  seed: 8
  clock: "Fri 13:00"
  settle: 12s
  manifests: [booth.yaml]
  breaks:
    - { at: 0s, clock: "Fri 22:00", run: "kubectl apply -f look-inside.yaml" }
    - { at: 6s, clock: "Sat 09:00", run: "kubectl delete deployment booth; kubectl delete pvc photos --wait=false" }
    - { at: 10s, clock: "Sat 13:30", run: "kubectl apply -f booth.yaml" }
  files: [look-inside.yaml]
picture: [deployment/booth, pvc/photos, "cause:pod/look-inside"]
marks: { at: pod/look-inside, en: still uses the deleted claim, es: aún usa el claim borrado }
changeLog:
  - { en: "Fri 22:00 booth: Sam has copied all the pictures of Ana and Luis", es: "vie 22:00 booth: Sam ya copió todas las fotos de Ana y Luis" }
  - { en: "Sat 09:00 booth: Deployment and claim deleted, for the next couple", es: "sáb 09:00 booth: borrados el Deployment y el claim, para la próxima pareja" }
  - { en: "Sat 13:30 booth: applied again", es: "sáb 13:30 booth: aplicado otra vez" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [booth, disk] }
  - { id: debrief }
goals:
  booth:
    podsReady: { selector: app=booth, count: 1, of: deployment/booth }
    and:
      - { like: { target: deployment/booth, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: photos } }] } } } } } }
    stableFor: 3s
  disk:
    object: { target: persistentvolumeclaim/photos, path: status.phase, equals: Bound }
    and:
      - { object: { target: persistentvolumeclaim/photos, path: metadata.deletionTimestamp, equals: "<none>" } }
    stableFor: 3s
shortCuts: { recreate: right }
hints:
  - { when: { exists: persistentvolumeclaim/photos, met: false }, say: again }
  - { when: { notRun: "describe pod" }, say: event }
  - { when: { notRun: "describe pvc" }, say: where }
  - { when: { exists: pod/look-inside }, say: finalizer }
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
