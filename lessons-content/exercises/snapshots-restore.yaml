title: { en: A restore that waits, es: Una restauración que espera }
skills: [snapshots]
study: [first-snapshot]
minutes: 3
find: [<size>, <name>]
cluster: "{ workers: 1, addons: { csiHostPath: true } }"
draw: { size: 2..5, fault: ["s/storage: .Gi/storage: 1Gi/", "s/name: <name>/name: <claim>/"] }
setup: |
  echo "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: <claim> }, spec: { storageClassName: csi-hostpath-sc, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size>Gi } } } }" | k apply -f -
  k wait --for=jsonpath={.status.phase}=Bound pvc/<claim> --timeout=90s
  echo '{ apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: { name: <name> }, spec: { volumeSnapshotClassName: csi-hostpath-snapclass, source: { persistentVolumeClaimName: <claim> } } }' | k apply -f -
  cat > restore.yaml <<X
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: <copy>
  spec:
    storageClassName: csi-hostpath-sc
    accessModes: [ReadWriteOnce]
    resources:
      requests:
        storage: <size>Gi
    dataSource:
      apiGroup: snapshot.storage.k8s.io
      kind: VolumeSnapshot
      name: <name>
  X
breaks: |
  sed -i '<fault>' restore.yaml
  k apply -f restore.yaml
settle: 4s
picture: [pvc/<copy>]
text:
  en: The claim `<copy>` in `restore.yaml` should bring back the snapshot of the claim `<claim>`, but it stays `Pending`. Find out why, and fix it.
  es: El claim `<copy>` de `restore.yaml` debería recuperar el snapshot del claim `<claim>`, pero sigue en `Pending`. Averigua por qué y arréglalo.
goals:
  restored:
    en: "`<copy>` is made from the snapshot of `<claim>`, and bound."
    es: "`<copy>` creado a partir del snapshot de `<claim>`, y enlazado."
    check: { like: { target: pvc/<copy>, has: { spec: { dataSource: { kind: VolumeSnapshot, name: <name> } }, status: { phase: Bound } } }, stableFor: 1s }
hints:
  - { en: "`describe` shows the claim's events. Compare the file with the name and the `RESTORESIZE` of the snapshot.", es: "`describe` muestra los eventos del claim. Compara el archivo con el nombre y el `RESTORESIZE` del snapshot." }
  - { en: "A pending claim cannot be corrected. Change the file, `delete` the claim, and `apply` the file again.", es: "Un claim pendiente no se puede corregir. Cambia el archivo, borra el claim con `delete` y aplica el archivo otra vez." }
solutions:
  - |
    sed -i 's/storage: .*/storage: <size>Gi/; $s/name: .*/name: <name>/' restore.yaml
    kubectl delete pvc <copy>
    kubectl apply -f restore.yaml
decoys:
  - sed -i '/dataSource/,$d' restore.yaml; kubectl replace --force -f restore.yaml
# A snapshot fits into any larger claim.
shortCuts: { withoutFile: right, absurdValue: right }
note:
  en: "`dataSource` names the VolumeSnapshot, not the old claim, and the new claim must request at least its `RESTORESIZE`. The claim's events say which is wrong."
  es: "`dataSource` nombra el VolumeSnapshot, no el claim antiguo, y el claim nuevo debe pedir al menos su `RESTORESIZE`. Los eventos del claim dicen qué falla."
