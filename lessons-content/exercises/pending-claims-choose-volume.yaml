title: { en: A claim for one of three volumes, es: Un claim para uno de tres volúmenes }
skills: [pending-claims]
study: [claim-pending]
minutes: 3
find: [<class>, <size>]
draw: { size: 3..8, class otherClass: [fast, slow, archive] }
settle: 2s
setup: |
  volume() {
    echo "{ apiVersion: v1, kind: PersistentVolume, metadata: { name: $1 },
      spec: { storageClassName: $2, capacity: { storage: $3 }, accessModes: [ReadWriteOnce], hostPath: { path: /srv/$1 } } }" | k create -f -
  }
  volume <volume> <class> <size>Gi; volume <small> <class> 2Gi; volume <other> <otherClass> <size>Gi
picture: [pvc/<claim>]
text:
  en: The cluster has three free PersistentVolumes. An application needs the one named `<volume>`. Leave the volumes as they are.
  es: El clúster tiene tres PersistentVolumes libres. Una aplicación necesita el que se llama `<volume>`. Deja los volúmenes como están.
goals:
  bound:
    en: The claim `<claim>` is Bound to `<volume>`.
    es: El claim `<claim>` enlazado (`Bound`) a `<volume>`.
    check:
      like: { target: pvc/<claim>, has: { spec: { volumeName: <volume>, storageClassName: <class> }, status: { phase: Bound } } }
      and:
        - like: { target: pv/<small>, has: { spec: { storageClassName: <class>, capacity: { storage: 2Gi } } } }
        - like: { target: pv/<other>, has: { spec: { storageClassName: <otherClass> } } }
      stableFor: 1s
hints:
  - en: "`kubectl get pv` shows what each volume offers. A claim gets the smallest one that has its class, access mode and size."
    es: "`kubectl get pv` muestra qué ofrece cada volumen. Un claim recibe el más pequeño que tenga su clase, su modo de acceso y su tamaño."
  - en: The claim's `spec` needs `storageClassName`, `accessModes` and `resources.requests.storage`. To correct a claim, delete it and create it again.
    es: El `spec` del claim necesita `storageClassName`, `accessModes` y `resources.requests.storage`. Para corregir un claim, bórralo y créalo de nuevo.
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <claim> }
    spec:
      storageClassName: <class>
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: <size>Gi } }
    EOF
alsoWrong: { "<size>Gi": 1Gi }
note:
  en: A claim describes what it needs, and gets the smallest volume that fits. `volumeName` asks for one by name, but class, mode and size must still fit.
  es: Un claim describe lo que necesita, y recibe el volumen más pequeño que encaje. `volumeName` pide uno por su nombre, pero la clase, el modo y el tamaño deben encajar igual.
