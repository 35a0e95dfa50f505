id: first-statefulset
track: at-work
level: 1
mode: learn
prerequisites: [first-volume]
minutes: 8
concepts: [StatefulSet, headless Service, volumeClaimTemplates]
skills: [statefulsets]
certs: [CKAD/workload-types, CKAD/volumes, KCNA/storage]
teaches:
  commands: [kubectl scale statefulset, kubectl get pvc]
  terms: [StatefulSet, headless Service]
needs:
  commands: [kubectl get, kubectl exec, kubectl apply, kubectl delete, kubectl scale, kubectl rollout, kubectl -o]
  terms: [Deployment, pod, Service, PersistentVolumeClaim, volume, replica, rollout, kubectl]
world:
  cluster: |
    workers: 1
    addons: { localPath: true }
    images:
      cafe/till:1.0: { listens: [80], readyAfter: 2s, stopsAfter: 3s, size: 5M, logs: [keeping sales in /data] }
  files: [till.yaml, tills.yaml]
picture: [statefulset/till, volumes]
controls: []
steps:
  - { id: open, creates: [statefulset/till] }
  - { id: order }
  - { id: claims }
  - { id: sell, ask: { options: [same, empty, next], answer: same, observeAt: replace, shownBy: [2 teas] } }
  - { id: replace }
  - { id: headless, picture: [service/tills, statefulset/till, addresses], creates: [service/tills] }
  - { id: call, picture: [dns, service/tills, statefulset/till] }
  - id: evening
    picture: [statefulset/till, volumes]
    ask: { options: [stay, go, used], answer: stay, observeAt: shrink, shownBy: [data-till-2] }
  - { id: shrink }
  - id: morning
    goals: [back]
    solution: ["kubectl scale statefulset till --replicas=2"]
    decoys:
      - ["kubectl scale statefulset till --replicas=3"]
      - ["kubectl delete pvc data-till-1", "kubectl scale statefulset till --replicas=2"]
  - { id: retire, goals: [freed] }
  - { id: debrief }
goals:
  back:
    # The learner has to work out the number of replicas, so `like`, which would name it, comes last.
    succeeds: "kubectl exec till-1 -- grep -q teas /data/sales || found 'No running till has the sale.' 'Ninguna caja en marcha tiene la venta.'"
    and:
      - succeeds: "test $(kubectl get statefulset till -o jsonpath={.spec.replicas}) -le 2 || found 'More tills are open than needed.' 'Hay más cajas abiertas de las necesarias.'"
      - like: { target: statefulset/till, ready: true, has: { spec: { replicas: 2 } } }
    stableFor: 1s
  freed:
    succeeds: "test $(kubectl get pvc -o name | grep -c /data-till-) -le 2 || found 'There are more claims than tills.' 'Hay más claims que cajas.'"
    and:
      - objects: { kind: persistentvolumeclaims, where: { metadata: { name: { $any: [data-till-0, data-till-1] }, deletionTimestamp: null } }, count: 2 }
      - like: { target: statefulset/till, ready: true, has: { spec: { replicas: 2 } } }
      - succeeds: "kubectl exec till-1 -- grep -q teas /data/sales || found 'till-1 does not have the sale.' 'till-1 no tiene la venta.'"
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: lost, goals: [back], when: { run: "delete … data-till-1" }, unasked: true }
  - { say: number, goals: [back] }
  - { say: scale, goals: [back] }
  - { say: wrong, goals: [freed], when: { objects: { kind: persistentvolumeclaims, where: { metadata: { name: { $any: [data-till-0, data-till-1] }, deletionTimestamp: null } }, count: 2 }, met: false }, unasked: true }
  - { say: which, goals: [freed] }
  - { say: delete, goals: [freed] }
solutions:
  - ["kubectl delete pvc data-till-2"]
decoys:
  - ["kubectl delete pod till-2"]
  - ["kubectl scale statefulset till --replicas=4", "sleep 30", "kubectl scale statefulset till --replicas=2", "sleep 20", "kubectl delete pvc data-till-2"]
  - ["kubectl delete pvc data-till-1 data-till-2 --wait=false"]
  - ["kubectl delete statefulset till", "kubectl delete pvc --all"]
