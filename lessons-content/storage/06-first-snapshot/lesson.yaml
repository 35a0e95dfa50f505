id: first-snapshot
track: storage
level: 1
minutes: 8
mode: learn
prerequisites: [claim-pending]
concepts: [VolumeSnapshot, VolumeSnapshotClass, dataSource, CSI]
skills: [snapshots]
teaches: { terms: [CSI] }
needs: { commands: [kubectl get, kubectl exec, kubectl apply, kubectl delete, kubectl edit, nano], terms: [Deployment, kubectl, pod, volume] }
world:
  cluster: "{ workers: 1, addons: { csiHostPath: true } }"
  settle: 2s
  manifests: [kitchen.yaml]
  files: [snapshot.yaml, restored.yaml, afternoon.sh]
  breaks:
    - { at: 0s, run: "kubectl rollout status deployment kitchen; kubectl exec deployment/kitchen -- sh -c 'echo flan > /data/recipes; echo tortilla >> /data/recipes'" }
picture: [deployment/kitchen, pvc/recipes]
steps:
  - { id: see }
  - id: take
    picture: [deployment/kitchen, pvc/recipes, volumesnapshot/morning]
    goals: [taken]
    solution: ["sed -i 's/CLAIM/recipes/' snapshot.yaml", "kubectl apply -f snapshot.yaml"]
  - { id: predict, ask: { options: [two, three, oops], answer: two, observeAt: read, shownBy: [tortilla] } }
  - { id: accident }
  - id: restore
    picture: [deployment/kitchen, pvc/restored, volumesnapshot/morning]
    goals: [restored]
    solution:
      - "echo '  dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: morning }' >> restored.yaml"
      - "kubectl apply -f restored.yaml"
    decoys: [["kubectl apply -f restored.yaml"]]
  - id: fix
    picture: [deployment/kitchen, volumes]
    goals: [back]
    marks: { at: deployment/kitchen, en: still mounts the old claim recipes, es: "aún monta el claim viejo, recipes" }
  - { id: read }
  - { id: debrief }
goals:
  taken:
    like: { target: volumesnapshot/morning, has: { spec: { source: { persistentVolumeClaimName: recipes } }, status: { readyToUse: true } } }
    and:
      - { manifest: { path: /root/snapshot.yaml, target: volumesnapshot/morning, has: { spec: { source: { persistentVolumeClaimName: recipes } } } } }
    stableFor: 1s
  restored:
    like: { target: pvc/restored, has: { spec: { dataSource: { kind: VolumeSnapshot, name: morning } }, status: { phase: Bound } } }
    and:
      - { manifest: { path: /root/restored.yaml, target: pvc/restored, has: { spec: { dataSource: { kind: VolumeSnapshot, name: morning } } } } }
    stableFor: 1s
  back:
    like: { target: deployment/kitchen, ready: true, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: restored } }] } } } } }
    and:
      - { succeeds: "kubectl exec deployment/kitchen -- grep -q tortilla /data/recipes" }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: source, goals: [taken], when: { exists: volumesnapshot/morning } }
  - { say: claim, goals: [taken] }
  - { say: empty, goals: [restored], when: { exists: pvc/restored } }
  - { say: field, goals: [restored] }
  - { say: edit, goals: [back] }
solutions:
  - ["sed -i 's/claimName: recipes/claimName: restored/' kitchen.yaml", "kubectl apply -f kitchen.yaml"]
decoys:
  - ["kubectl rollout restart deployment kitchen"]
