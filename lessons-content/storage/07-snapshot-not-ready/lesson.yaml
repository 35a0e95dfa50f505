id: snapshot-not-ready
track: storage
level: 2
minutes: 6
mode: symptom
prerequisites: [first-snapshot]
concepts: [VolumeSnapshot, VolumeSnapshotClass, default class, CSI]
skills: [snapshots]
sources: ["kubernetes-csi/external-snapshotter#807"]
needs: { commands: [kubectl get, kubectl describe, kubectl -o, kubectl edit], terms: [kubectl] }
world:
  cluster: "{ workers: 1, addons: { csiHostPath: true } }"
  clock: "14:00"
  settle: 8s
  manifests: [library.yaml, old-disks.yaml]
  files: [snapshot.yaml]
  breaks:
    - { at: 5s, clock: "17:30", run: "rm old-disks.yaml; kubectl apply -f snapshot.yaml" }
    - { at: 10s, clock: "18:00" }
changeLog:
  - { en: "14:00 library: data moved from NFS to the new disks", es: "14:00 library: los datos pasaron de NFS a los discos nuevos" }
  - { en: "17:30 library: snapshot requested, with the usual file", es: "17:30 library: snapshot pedido, con el archivo de siempre" }
picture: [deployment/library, pvc/loans, volumesnapshot/before-upgrade]
marks: { at: volumesnapshot/before-upgrade, en: its driver has no default VolumeSnapshotClass, es: su driver no tiene clase predeterminada }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [ready] }
  - { id: debrief }
goals:
  ready:
    like: { target: volumesnapshot/before-upgrade, has: { spec: { source: { persistentVolumeClaimName: loans } }, status: { readyToUse: true } } }
    stableFor: 1s
forbid:
  - { deleted: persistentvolumeclaim/loans }
shortCuts: { recreate: refuse }
hints:
  - { when: { notRun: describe }, say: event }
  - { say: classes }
  - { say: driver }
  - { say: either }
solutions:
  - ["kubectl annotate volumesnapshotclass csi-hostpath-snapclass snapshot.storage.kubernetes.io/is-default-class=true"]
  - ["echo '  volumeSnapshotClassName: csi-hostpath-snapclass' >> snapshot.yaml", "kubectl replace --force -f snapshot.yaml"]
decoys:
  - ["kubectl replace --force -f snapshot.yaml"]
  - ["kubectl rollout restart deployment snapshot-controller -n kube-system"]
