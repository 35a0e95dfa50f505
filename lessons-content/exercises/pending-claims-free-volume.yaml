title: { en: A free volume and a waiting pod, es: Un volumen libre y un pod que espera }
skills: [pending-claims]
study: [claim-pending]
minutes: 2
find: [<volume>, <class>]
draw:
  size: 2..9
  offer:
    - "storageClassName: <other>, accessModes: [ReadWriteOnce]"
    - "accessModes: [ReadWriteOnce]"
    - "storageClassName: <class>, accessModes: [ReadOnlyMany]"
settle: 3s
breaks: |
  k create -f - <<EOF
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <volume> }
  spec: { <offer>, capacity: { storage: 10Gi }, hostPath: { path: /srv/<volume> } }
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <claim> }
  spec: { storageClassName: <class>, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size>Gi } } }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    volumes: [{ name: data, persistentVolumeClaim: { claimName: <claim> } }]
    containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
  EOF
picture: [pod/<app>, pvc/<claim>]
text:
  en: An administrator has prepared a PersistentVolume for the pod `<app>`, but the pod does not start. The pod and its claim are correct, so leave them as they are.
  es: Un administrador preparó un PersistentVolume para el pod `<app>`, pero el pod no arranca. El pod y su claim son correctos, así que déjalos como están.
goals:
  running:
    en: The pod `<app>` runs with its claim.
    es: Que el pod `<app>` corra con su claim.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { volumes: [{ persistentVolumeClaim: { claimName: <claim> } }] } } }
      and: [{ like: { target: pvc/<claim>, has: { spec: { storageClassName: <class>, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size>Gi } } }, status: { phase: Bound } } } }]
      stableFor: 1s
hints:
  - en: Compare the class, the access mode and the size in `kubectl get pvc -o yaml` with those in `kubectl get pv`.
    es: Compara la clase, el modo de acceso y el tamaño de `kubectl get pvc -o yaml` con los de `kubectl get pv`.
  - en: Change the volume with `kubectl edit pv`. The claim is tried again every 15 seconds.
    es: Cambia el volumen con `kubectl edit pv`. El claim se reintenta cada 15 segundos.
solutions:
  - |
    kubectl patch pv <volume> -p '{"spec":{"storageClassName":"<class>","accessModes":["ReadWriteOnce"]}}'
note:
  en: The volume must have the claim's class and offer its access mode. For volumes made by hand, the class is only a name to compare; no StorageClass has to exist.
  es: El volumen debe tener la clase del claim y ofrecer su modo de acceso. En los volúmenes hechos a mano, la clase es solo un nombre que se compara; no hace falta que exista la StorageClass.
