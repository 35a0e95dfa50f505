title: { en: A snapshot that stays, es: Un snapshot que se queda }
skills: [snapshots]
study: [first-snapshot]
minutes: 2
find: [<keeps>]
cluster: "{ workers: 1, addons: { csiHostPath: true } }"
draw: { size: 1..5 }
setup: |
  echo "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: <claim> }, spec: { storageClassName: csi-hostpath-sc, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size>Gi } } } }" | k apply -f -
  k wait --for=jsonpath={.status.phase}=Bound pvc/<claim> --timeout=90s
  k apply -f - <<X
  { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: { name: <keeps> }, driver: hostpath.csi.k8s.io, deletionPolicy: Retain }
  ---
  { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: { name: <foreign> }, driver: nfs.csi.k8s.io, deletionPolicy: Delete }
  X
settle: 2s
picture: [pvc/<claim>, volumesnapshot/<name>]
text:
  en: Take a snapshot of the claim `<claim>`. Choose the class that keeps the data even if somebody deletes the VolumeSnapshot. The API version is `snapshot.storage.k8s.io/v1`.
  es: Toma un snapshot del claim `<claim>`. Elige la clase que conserva los datos aunque alguien borre el VolumeSnapshot. La versión de la API es `snapshot.storage.k8s.io/v1`.
goals:
  ready:
    en: The VolumeSnapshot `<name>` of `<claim>` is ready, with the right class.
    es: El VolumeSnapshot `<name>` de `<claim>` listo, con la clase pedida.
    check:
      like: { target: volumesnapshot/<name>, has: { spec: { volumeSnapshotClassName: <keeps>, source: { persistentVolumeClaimName: <claim> } }, status: { readyToUse: true } } }
      stableFor: 1s
hints:
  - { en: "List the `volumesnapshotclasses`, and look at their deletion policy.", es: "Lista las `volumesnapshotclasses` y mira su política de borrado." }
  - { en: "Write a manifest and `apply` it. Its `spec` has `volumeSnapshotClassName` and `source.persistentVolumeClaimName`.", es: "Escribe un manifiesto y aplícalo con `apply`. Su `spec` tiene `volumeSnapshotClassName` y `source.persistentVolumeClaimName`." }
solutions:
  - |
    echo '{ apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: { name: <name> }, spec: { volumeSnapshotClassName: <keeps>, source: { persistentVolumeClaimName: <claim> } } }' | kubectl apply -f -
alsoWrong: { <keeps>: csi-hostpath-snapclass }
note:
  en: With the policy `Retain`, the VolumeSnapshotContent and its data outlive the VolumeSnapshot. With `Delete`, they go with it.
  es: Con la política `Retain`, el VolumeSnapshotContent y sus datos sobreviven al VolumeSnapshot. Con `Delete`, se van con él.
