title: { en: A pod that waits for a disk, es: Un pod que espera un disco }
skills: [volumes]
study: [first-volume]
minutes: 2
find: [<claim>]
draw: { size: 2..5 }
cluster: "{ workers: 1, addons: { localPath: true } }"
breaks: |
  cat > example.yaml <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: example
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests:
        storage: 1Gi
  EOF
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o json |
    jq '.spec.template.spec |= (.volumes = [{ name: "disk", persistentVolumeClaim: { claimName: "<claim>" } }] | .containers[0].volumeMounts = [{ name: "disk", mountPath: "/data" }])' |
    k create -f -
settle: 3s
picture: [deployment/<app>, volumes]
text:
  en: The new Deployment `<app>` will keep `<size>Gi` of files, but its pod does not start. The Deployment itself is right. Find out what it lacks, and create that. You can start from `example.yaml`.
  es: El nuevo Deployment `<app>` guardará `<size>Gi` de archivos, pero su pod no arranca. El Deployment en sí está bien. Averigua qué le falta y créalo. Puedes partir de `example.yaml`.
goals:
  running:
    en: The unchanged `<app>` runs, with a disk of `<size>Gi`.
    es: Que `<app>` corra sin cambios, con un disco de `<size>Gi`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ volumeMounts: [{ volume: { persistentVolumeClaim: { claimName: <claim> } } }] }] } } } } }
      and: [{ like: { target: pvc/<claim>, has: { spec: { resources: { requests: { storage: <size>Gi } } } } } }]
      stableFor: 1s
hints:
  - en: The pod's events name what it waits for. Read them with `kubectl describe`.
    es: Los eventos del pod nombran lo que espera. Léelos con `kubectl describe`.
  - en: Change `name` and `storage` with `nano`, and apply the file. This cluster cannot resize a claim, so type `undo` if the size was wrong.
    es: Cambia `name` y `storage` con `nano` y aplica el archivo. Este clúster no puede cambiar el tamaño de un claim, así que escribe `deshacer` si te equivocaste.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -3
    sed -i 's/name: example/name: <claim>/; s/1Gi/<size>Gi/' example.yaml   # nano example.yaml
    kubectl apply -f example.yaml
alsoWrong: { "name: <claim>": "name: disk" }
shortCuts: { withoutFile: right }
note:
  en: A pod only names its claim; it does not create it. It stays `Pending` until the claim exists, and then starts by itself.
  es: Un pod solo nombra su claim; no lo crea. Queda en `Pending` hasta que el claim existe, y entonces arranca por sí solo.
