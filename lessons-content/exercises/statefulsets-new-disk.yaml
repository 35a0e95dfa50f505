title: { en: A new disk for one pod, es: Un disco nuevo para un pod }
skills: [statefulsets]
study: [first-statefulset]
minutes: 3
draw: { template: [data, disk, store] }
find: [<template>-<app>-2]
cluster: "{ workers: 1, addons: { localPath: true } }"
setup: |
  k create -f - <<EOF
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <app> }
  spec:
    serviceName: <service>
    replicas: 3
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: <app>, image: "nginx:1.27", volumeMounts: [{ name: <template>, mountPath: /data }] }]
    volumeClaimTemplates:
      - metadata: { name: <template> }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  EOF
  k rollout status statefulset/<app>
  k annotate pvc --all owner=web-team
settle: 1s
picture: [statefulset/<app>, volumes]
text:
  en: The pod `<app>-2` of the StatefulSet `<app>` has a damaged disk, and its data may go. Give it a new, empty one. The other two pods must keep theirs.
  es: El pod `<app>-2` del StatefulSet `<app>` tiene el disco dañado, y sus datos ya no hacen falta. Dale uno nuevo y vacío. Los otros dos pods deben conservar los suyos.
goals:
  renewed:
    en: "`<app>` has three Ready pods, and only `<app>-2` has a new claim."
    es: Tres pods de `<app>` listos, y un claim nuevo solo para `<app>-2`.
    check:
      # A claim that was deleted and created again lacks the annotation.
      objects: { kind: persistentvolumeclaims, where: { metadata: { name: <template>-<app>-2, annotations: { owner: null }, deletionTimestamp: null } }, count: 1 }
      and:
        - objects: { kind: persistentvolumeclaims, where: { metadata: { annotations: { owner: web-team }, deletionTimestamp: null } }, count: 2 }
        - like: { target: statefulset/<app>, ready: true, has: { spec: { replicas: 3 } } }
      stableFor: 1s
hints:
  - en: A new pod of the same name gets the same claim. The StatefulSet creates a new claim only if the old one is gone.
    es: Un pod nuevo con el mismo nombre recibe el mismo claim. El StatefulSet solo crea otro si el anterior ya no existe.
  - en: A claim cannot go while a pod uses it. Scale down by one, delete the claim that is left over, and scale up again.
    es: Un claim no desaparece mientras un pod lo use. Baja una réplica, borra el claim que sobra y vuelve a subirla.
solutions:
  - |
    kubectl get pvc
    kubectl scale statefulset <app> --replicas=2
    kubectl delete pvc <template>-<app>-2
    kubectl scale statefulset <app> --replicas=3
  - |
    kubectl delete pvc <template>-<app>-2 --wait=false
    kubectl delete pod <app>-2
decoys:
  - kubectl delete pod <app>-2
  - kubectl scale statefulset <app> --replicas=2; sleep 10; kubectl scale statefulset <app> --replicas=3
  - kubectl scale statefulset <app> --replicas=0; kubectl delete pvc --all; kubectl scale statefulset <app> --replicas=3
note:
  en: Neither deleting a pod nor scaling down removes its claim. Once you have deleted the claim, the StatefulSet makes an empty one from its template.
  es: Ni borrar un pod ni bajar las réplicas elimina su claim. Cuando tú borras el claim, el StatefulSet crea uno vacío a partir de su plantilla.
