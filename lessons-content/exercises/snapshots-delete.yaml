title: { en: What is left of the snapshot?, es: ¿Qué queda del snapshot? }
skills: [snapshots]
study: [first-snapshot]
cluster: "{ workers: 1, addons: { csiHostPath: true } }"
draw: { size: 1..5, policy: [Delete, Retain], what: [pvc <claim>, volumesnapshot <name>, volumesnapshot <name>] }
setup: |
  echo "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: <claim> }, spec: { storageClassName: csi-hostpath-sc, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size>Gi } } } }" | k apply -f -
  k wait --for=jsonpath={.status.phase}=Bound pvc/<claim> --timeout=90s
  k apply -f - <<X
  { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: { name: <class> }, driver: hostpath.csi.k8s.io, deletionPolicy: <policy> }
  ---
  { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: { name: <name> }, spec: { volumeSnapshotClassName: <class>, source: { persistentVolumeClaimName: <claim> } } }
  X
settle: 5s
picture: [pvc/<claim>, volumesnapshot/<name>]
text:
  en: "The VolumeSnapshot `<name>` of the claim `<claim>` is ready. A VolumeSnapshotContent stands for its data, and its class has `deletionPolicy: <policy>`. You delete `<what>`. Which of the two snapshot objects are left?"
  es: "El VolumeSnapshot `<name>` del claim `<claim>` está listo. Un VolumeSnapshotContent representa sus datos, y su clase tiene `deletionPolicy: <policy>`. Borras `<what>`. ¿Cuáles de los dos objetos del snapshot quedan?"
options:
  both: { en: Both of them, es: Quedan los dos, shows: "left: 2" }
  content: { en: Only the content, es: Solo el contenido, shows: "left: 1" }
  none: { en: Neither of them, es: Ninguno de los dos, shows: "left: 0" }
run:
  - kubectl delete <what>; sleep 3
  - kubectl get volumesnapshots,volumesnapshotcontents -o name | tee found
  - "echo left: $(wc -l < found)"
hints:
  - { en: "The policy applies when the VolumeSnapshot is deleted, and at no other time.", es: "La política se aplica cuando se borra el VolumeSnapshot, y en ningún otro momento." }
note:
  en: Deleting a claim does not delete its VolumeSnapshots. Deleting a VolumeSnapshot removes its content with `Delete`, and leaves it with `Retain`.
  es: Borrar un claim no borra sus VolumeSnapshots. Borrar un VolumeSnapshot elimina su contenido con `Delete`, y lo deja con `Retain`.
