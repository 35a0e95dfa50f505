id: database-waits
track: storage
level: 1
minutes: 5
prerequisites: [claim-pending]
concepts: [StorageClass, provisioner, PersistentVolumeClaim]
skills: [pending-claims]
teaches: { terms: [annotation] }
needs: { commands: [kubectl get, kubectl -o, kubectl describe, kubectl edit, nano], terms: [Deployment, kubectl, PersistentVolumeClaim, pod, volume, event, StorageClass] }
certs: [CKA/storage-classes, CKA/volume-claims, CKAD/volumes]
mode: fix
sources: ["talk 109: Volumes", "jupyterhub/zero-to-jupyterhub-k8s#182"]
world:
  cluster: "addons: { localPath: true }"
  seed: 15
  clock: "09:10"
  settle: 12s
  manifests: [cats.yaml]
  breaks:
    - { at: 0s, run: "kubectl delete -f cats.yaml" }
    - { at: 6s, clock: "13:00", run: "kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-" }
    - { at: 7s, clock: "13:20", run: "kubectl apply -f cats.yaml" }
picture: [deployment/cats, pvc/cats]
marks: { at: pvc/cats, en: "names no StorageClass, and none is default", es: "sin StorageClass, y ninguna es la predeterminada" }
changeLog:
  - { en: "13:00 storage: from now on, every team states which kind of disk it wants", es: "13:00 almacenamiento: desde ahora, cada equipo indica qué tipo de disco quiere" }
  - { en: "13:20 cats: database installed, with the same file as this morning's trial", es: "13:20 cats: base de datos instalada, con el mismo archivo que en la prueba de la mañana" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [full, builder, kind], answer: kind, evidence: ["no storage class is set", "cats <none>"], observeAt: fix } }
  - { id: predict, ask: { options: [gets, late, failed], answer: gets, observeAt: fix, testedBy: [{ object: { target: storageclass/standard, path: metadata.annotations, has: 'is-default-class":"true' } }] } }
  - { id: fix, goals: [disk, running] }
  - { id: debrief }
goals:
  disk:
    object: { target: persistentvolumeclaim/cats, path: status.phase, equals: Bound }
    and:
      - { like: { target: persistentvolumeclaim/cats, has: { spec: { storageClassName: { $not: null } } } } }
    stableFor: 3s
  running:
    podsReady: { selector: app=cats, count: 1, of: deployment/cats, runs: postgres }
    and:
      - { like: { target: deployment/cats, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: cats } }] } } } } } }
    stableFor: 3s
shortCuts: { recreate: right }
hints:
  - { when: { notRun: "storageclass" }, say: where, goals: [disk] }
  - { say: ways, goals: [disk] }
  - { say: field, goals: [disk] }
solutions:
  - ["kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class=true"]
  - ["sed -i '0,/^spec:/s//spec:\\n  storageClassName: local-path/' cats.yaml", "kubectl apply -f cats.yaml"]
decoys:
  - ["kubectl delete pod -l app=cats --wait=false"]
  - ["kubectl delete -f cats.yaml", "kubectl apply -f cats.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
