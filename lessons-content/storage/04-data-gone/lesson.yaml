id: data-gone
track: storage
level: 2
minutes: 10
prerequisites: [claim-pending, database-waits]
concepts: [reclaim policy, PersistentVolume, claimRef]
skills: [keeping-data]
needs: { commands: [kubectl exec, kubectl -n, kubectl get, kubectl -o, kubectl edit, kubectl delete, nano], terms: [Deployment, namespace, node, pod, kubectl, PersistentVolume, volume, Service] }
certs: [CKA/volume-types, CKA/storage-classes, CKA/volume-claims]
mode: fix
sources: ["memgraph/helm-charts#68"]
world:
  cluster: "addons: { localPath: true }"
  seed: 19
  clock: "09:00"
  settle: 12s
  manifests: [photos.yaml, letters.yaml]
  breaks:
    - { at: 0s, run: "kubectl create namespace archive; kubectl exec deployment/photos -- sh -c 'echo \"The whole crew, Lisbon 1911\" > /usr/share/nginx/html/index.html'; kubectl exec deployment/letters -- sh -c 'echo \"Havana, 3 May 1911. Dear Mother, the sea is bigger than you said.\" > /usr/share/nginx/html/index.html'" }
    - { at: 2s, clock: "10:00", run: "kubectl delete -f photos.yaml; kubectl apply -n archive -f photos.yaml" }
    - { at: 12s, clock: "10:20" }
picture: [deployment/archive/letters, pvc/archive/letters]
marks: { at: pvc/archive/letters, en: policy Delete erases a volume with its claim, es: Delete borra el volumen junto con su claim }
changeLog:
  - { en: "10:00 photos: moved from the namespace default to archive; letters will follow", es: "10:00 photos: mudanza del namespace default a archive; después le toca a letters" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [locked, letters, empty], answer: empty, observeAt: try, shownBy: ["files: 0"] } }
  - { id: try }
  - { id: suspect, ask: { options: [hidden, deleted, mixed], answer: deleted, evidence: ["Delete Bound"], observeAt: fix } }
  - { id: retain }
  - { id: fix, goals: [moved, letters] }
  - { id: debrief }
goals:
  moved:
    podsReady: { namespace: archive, selector: app=letters, count: 1, of: deployment/archive/letters }
    and:
      - { like: { target: deployment/archive/letters, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: {} }] } } } } } }
      - { endpoints: { target: service/archive/letters, of: [deployment/archive/letters] } }
      - { objects: { kind: deployments, where: { metadata: { name: letters } }, count: 0 } }
    stableFor: 3s
  letters:
    reach: { from: laptop, to: "http://node-1:30019/", status: 200, says: Havana }
    and:
      - { objects: { kind: services, where: { spec: { ports: [{ nodePort: 30019 }] } }, count: 0 } }
    stableFor: 3s
shortCuts: { withoutFile: right }
hints:
  - { when: { podsReady: { namespace: archive, selector: app=letters, count: 1 } }, say: lost }
  - { when: { notRun: "Retain" }, say: policy }
  - { when: { exists: persistentvolumeclaim/letters, met: false }, say: released }
  - { say: order }
solutions:
  - - "kubectl get pvc letters -o jsonpath='{.spec.volumeName}' > volume"
    - "kubectl patch pv $(cat volume) -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'"
    - "kubectl delete -f letters.yaml"
    - "kubectl patch pv $(cat volume) --type=merge -p '{\"spec\":{\"claimRef\":null}}'"
    - "sed -i \"0,/^spec:/s//spec:\\n  volumeName: $(cat volume)/\" letters.yaml"
    - "kubectl apply -n archive -f letters.yaml"
  - - "kubectl exec deployment/letters -- cat /usr/share/nginx/html/index.html > index.html"
    - "kubectl delete -f letters.yaml"
    - "kubectl apply -n archive -f letters.yaml"
    - "kubectl rollout status -n archive deployment letters"
    - "kubectl exec -i -n archive deployment/letters -- sh -c 'cat > /usr/share/nginx/html/index.html' < index.html"
decoys:
  - ["kubectl delete -f letters.yaml", "kubectl apply -n archive -f letters.yaml"]
  - ["kubectl patch pv $(kubectl get pvc letters -o jsonpath='{.spec.volumeName}') -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'", "kubectl delete -f letters.yaml", "kubectl apply -n archive -f letters.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
