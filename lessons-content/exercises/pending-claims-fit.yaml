title: { en: Does the claim fit?, es: ¿Encaja el claim? }
skills: [pending-claims]
study: [claim-pending]
draw: { size: [2, 3, 4, 7], mode: [ReadWriteOnce, ReadWriteOnce, ReadWriteOnce, ReadWriteMany] }
settle: 2s
setup: |
  echo '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: <volume> },
    spec: { capacity: { storage: 5Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /srv/<volume> } } }' | k create -f -
  cat > claim.yaml <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <claim> }
  spec:
    accessModes: [<mode>]
    resources: { requests: { storage: <size>Gi } }
  EOF
picture: [pvc/<claim>]
text:
  en: The cluster has no StorageClass, and one free PersistentVolume with `5Gi` and `ReadWriteOnce`. You create a claim for `<size>Gi` and `<mode>`. What becomes of it?
  es: El clúster no tiene ninguna StorageClass, y sí un PersistentVolume libre, de `5Gi` y `ReadWriteOnce`. Creas un claim de `<size>Gi` y `<mode>`. ¿Qué pasa con él?
options:
  asked: { en: "It is Bound, with `<size>Gi`", es: "Queda Bound, con `<size>Gi`", shows: " <size>Gi " }
  whole: { en: "It is Bound, with `5Gi`", es: "Queda Bound, con `5Gi`", shows: " 5Gi " }
  waits: { en: It stays Pending, es: Se queda en Pending, shows: Pending }
  refused: { en: The API server refuses it, es: El API server lo rechaza, shows: Error }
run:
  - kubectl apply -f claim.yaml
  - sleep 3; kubectl get pvc <claim>
hints:
  - en: The size in a claim is a minimum, and a volume is never divided.
    es: El tamaño de un claim es un mínimo, y un volumen nunca se divide.
note:
  en: A claim gets a whole volume that is large enough and offers its access mode. If there is none, it waits without an error, because one may still be added.
  es: Un claim recibe un volumen entero, que sea lo bastante grande y ofrezca su modo de acceso. Si no hay ninguno, espera sin dar error, porque todavía puede aparecer uno.
