id: claim-pending
track: storage
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [PersistentVolume, PersistentVolumeClaim, access modes]
skills: [pending-claims]
needs: { commands: [kubectl get, kubectl describe, kubectl -l, kubectl -o, kubectl apply, kubectl delete, nano], terms: [Deployment, event, kubectl, node, PersistentVolume, PersistentVolumeClaim, pod, volume] }
certs: [CKA/volume-claims, CKA/volume-types, CKAD/volumes]
mode: fix
sources: ["talk 109: Volumes", "kubernetes/kubernetes#123743"]
world:
  cluster: small
  clock: "08:30"
  settle: 10s
  manifests: [shelf.yaml, choir.yaml]
  breaks:
    - { at: 1s, run: "ssh node-3 mkdir -p /srv/shelf" }
picture: [deployment/choir, pvc/recordings]
marks: { at: pvc/recordings, en: wants ReadWriteMany; volume has ReadWriteOnce, es: pide ReadWriteMany; el volumen da ReadWriteOnce }
changeLog:
  - { en: "08:10 shelf: new disk in node-3, free for whoever asks first", es: "08:10 shelf: disco nuevo en node-3, libre para el primero que lo pida" }
  - { en: "08:30 choir: new website; everybody should be able to listen", es: "08:30 choir: web nueva; que la pueda escuchar todo el mundo" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [size, mode, taken], answer: mode, evidence: ["ReadWriteMany", "RWX"], observeAt: fix } }
  - { id: predict, ask: { options: [half, whole, lost], answer: whole, observeAt: fix } }
  - { id: fix, goals: [bound, open, file] }
  - { id: debrief }
goals:
  bound: { object: { target: persistentvolumeclaim/recordings, path: status.phase, equals: Bound }, stableFor: 3s }
  open:
    podsReady: { selector: app=choir, count: 1, of: deployment/choir }
    and:
      - { like: { target: deployment/choir, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: recordings } }] } } } } } }
    stableFor: 3s
  file: { manifest: { path: /root/choir.yaml, target: persistentvolumeclaim/recordings, applied: true, has: { spec: { accessModes: { $only: [ReadWriteOnce] } } } }, stableFor: 0s }
shortCuts: { recreate: right }
hints:
  - { when: { notRun: "accessModes" }, say: compare, goals: [bound] }
  - { when: { exists: persistentvolumeclaim/recordings, met: false }, say: again }
  - { when: { failed: "apply" }, say: immutable, goals: [bound] }
  - { say: mode, goals: [bound] }
solutions:
  - ["sed -i 's/ReadWriteMany/ReadWriteOnce/' choir.yaml", "kubectl delete pvc recordings", "kubectl apply -f choir.yaml"]
  - ["sed -i 's/ReadWriteMany/ReadWriteOnce/' choir.yaml", "kubectl replace --force -f choir.yaml"]
weak:
  - say: promise
    keepsOpen: bound
    when: [{ object: { target: persistentvolume/shelf, path: spec.accessModes, has: ReadWriteMany } }]
    run: ["kubectl patch pv shelf -p '{\"spec\":{\"accessModes\":[\"ReadWriteMany\"]}}'"]
decoys:
  - ["kubectl delete pod -l app=choir --wait=false"]
  - ["sed -i 's/ReadWriteMany/ReadWriteOnce/' choir.yaml", "kubectl apply -f choir.yaml"]
  - ["kubectl patch pvc recordings -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"10Gi\"}}}}'"]
  - ["kubectl patch deployment choir --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/volumes/0\",\"value\":{\"name\":\"recordings\",\"emptyDir\":{}}}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
