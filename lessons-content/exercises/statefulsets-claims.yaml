title: { en: "How many claims?", es: "¿Cuántos claims?" }
skills: [statefulsets]
study: [first-statefulset]
draw: { before: 2..3, after: [1, 1, 4] }
cluster: "{ workers: 1, addons: { localPath: true } }"
setup: |
  k create -f - <<EOF
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <app> }
  spec:
    serviceName: <service>
    replicas: <before>
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: <app>, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
    volumeClaimTemplates:
      - metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  EOF
  k rollout status statefulset/<app>
settle: 1s
picture: [statefulset/<app>, volumes]
text:
  en: The StatefulSet `<app>` has <before> Ready pods, one entry in `volumeClaimTemplates`, and otherwise the default settings. You scale it to <after>, and wait. How many claims are there then?
  es: El StatefulSet `<app>` tiene <before> pods listos, una entrada en `volumeClaimTemplates` y, por lo demás, los ajustes por defecto. Lo escalas a <after> y esperas. ¿Cuántos claims hay entonces?
options:
  one: { en: 1 claim, es: 1 claim, shows: "claims: 1" }
  two: { en: 2 claims, es: 2 claims, shows: "claims: 2" }
  three: { en: 3 claims, es: 3 claims, shows: "claims: 3" }
  four: { en: 4 claims, es: 4 claims, shows: "claims: 4" }
run:
  - kubectl scale statefulset <app> --replicas=<after>
  - sleep 30; kubectl get pods,pvc -o name
  - "echo claims: $(kubectl get pvc -o name | wc -l)"
hints:
  - en: Each pod gets a claim of its own. Who deletes a claim, and when?
    es: Cada pod recibe su propio claim. ¿Quién borra un claim, y cuándo?
note:
  en: Scaling up creates a claim for each new pod. Scaling down deletes only pods, so a pod that comes back finds its data.
  es: Al subir las réplicas se crea un claim por cada pod nuevo. Al bajarlas solo se borran pods, y así un pod que vuelve encuentra sus datos.
