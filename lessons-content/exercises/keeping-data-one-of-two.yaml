title: { en: Clean up and keep one volume, es: Limpiar y conservar un volumen }
skills: [keeping-data]
study: [data-gone]
minutes: 2
cluster: "{ workers: 1, addons: { localPath: true } }"
settle: 2s
setup: |
  for claim in <kept> <scratch>; do
    echo "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: $claim },
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }" | k create -f -
  done
  k create -f - <<EOF
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    volumes:
    - { name: data, persistentVolumeClaim: { claimName: <kept> } }
    - { name: cache, persistentVolumeClaim: { claimName: <scratch> } }
    containers:
    - name: web
      image: nginx:1.27
      volumeMounts: [{ name: data, mountPath: /data }, { name: cache, mountPath: /cache }]
  EOF
  k wait --for=condition=Ready pod/<app> --timeout=90s
picture: [pod/<app>, pvc/<kept>]
text:
  en: The pod `<app>` and its two claims are no longer needed. The data of the claim `<kept>` must be kept for an audit; that of `<scratch>` must go.
  es: El pod `<app>` y sus dos claims ya no hacen falta. Los datos del claim `<kept>` deben conservarse para una auditoría; los de `<scratch>` deben desaparecer.
goals:
  cleaned:
    en: The pod and both claims are gone. Only the volume of `<kept>` is left.
    es: Borrar el pod y los dos claims, y que solo quede el volumen de `<kept>`.
    check:
      object: { target: pvc/<kept>, path: metadata.name, equals: <none> }
      and:
        - object: { target: pvc/<scratch>, path: metadata.name, equals: <none> }
        - object: { target: pod/<app>, path: metadata.name, equals: <none> }
        - succeeds: >-
            kubectl get pv -o jsonpath='{..claimRef.name} {..persistentVolumeReclaimPolicy}' | grep -qx '<kept> Retain'
      stableFor: 1s
hints:
  - en: Before you delete anything, read `RECLAIM POLICY` and `CLAIM` in `kubectl get pv`.
    es: Antes de borrar nada, lee `RECLAIM POLICY` y `CLAIM` en `kubectl get pv`.
  - en: Set `persistentVolumeReclaimPolicy` of that one volume to `Retain`, with `kubectl edit pv`. Then delete the pod and the claims.
    es: Pon en `Retain` el `persistentVolumeReclaimPolicy` de ese volumen, con `kubectl edit pv`. Después borra el pod y los claims.
solutions:
  - |
    VOLUME=$(kubectl get pvc <kept> -o jsonpath='{.spec.volumeName}')
    kubectl patch pv $VOLUME -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl delete pod <app>
    kubectl delete pvc <kept> <scratch>
alsoWrong: { Retain: Delete }
note:
  en: Most classes create volumes with the policy `Delete`. You can change a volume's policy at any time before its claim is deleted.
  es: Casi todas las clases crean volúmenes con la política `Delete`. Puedes cambiar la política de un volumen en cualquier momento antes de borrar su claim.
