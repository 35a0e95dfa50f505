title: { en: A PersistentVolume and its claim, es: Un PersistentVolume y su claim }
certs: [CKA/volume-types, CKA/volume-claims, CKAD/volumes]
weight: 5
study: [first-volume, claim-pending]
skills: [pending-claims]
draw: { size: 2..9, mode: [ReadWriteOnce, ReadWriteMany, ReadOnlyMany] }
namespace: <ns>
goals:
  volume:
    en: Create the PersistentVolume `<volume>` with `<size>Gi`, the access mode <mode>, the class `<class>` and the hostPath `/srv/<dir>`.
    es: Crea el PersistentVolume `<volume>` con `<size>Gi`, el modo de acceso <mode>, la clase `<class>` y el hostPath `/srv/<dir>`.
    check:
      like:
        target: pv/<volume>
        has: { spec: { capacity: { storage: <size>Gi }, accessModes: { $only: [<mode>] }, storageClassName: <class>, hostPath: { path: /srv/<dir> } } }
  claim:
    en: Create the PersistentVolumeClaim `<claim>`, which requests `1Gi` and is bound to that volume.
    es: Crea el PersistentVolumeClaim `<claim>`, que pide `1Gi` y queda vinculado a ese volumen.
    check:
      like: { target: pvc/<ns>/<claim>, has: { spec: { volumeName: <volume>, resources: { requests: { storage: 1Gi } } }, status: { phase: Bound } } }
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: <volume> }
    spec:
      capacity: { storage: <size>Gi }
      accessModes: [<mode>]
      storageClassName: <class>
      hostPath: { path: /srv/<dir> }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <claim> }
    spec:
      accessModes: [<mode>]
      resources: { requests: { storage: 1Gi } }
      storageClassName: <class>
    EOF
alsoWrong: { "storageClassName: <class>\nEOF": "\nEOF" }
