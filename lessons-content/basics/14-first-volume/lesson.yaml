id: first-volume
track: basics
level: 1
mode: learn
prerequisites: [first-job]
minutes: 8
concepts: [volume, PersistentVolumeClaim, StorageClass]
skills: [volumes]
certs: [CKA/volume-claims, CKAD/volumes, KCNA/storage]
teaches:
  commands: [kubectl get pvc, kubectl describe deployment]
  terms: [volume, PersistentVolumeClaim, PersistentVolume, StorageClass]
needs:
  commands: [kubectl get, kubectl exec, kubectl apply, kubectl delete, kubectl describe, kubectl -l, nano, kubectl rollout]
  terms: [Deployment, pod, container, manifest, image, kubectl]
world:
  cluster: |
    workers: 1
    addons: { localPath: true }
    images:
      cafe/photos:1.0: { listens: [8080], logs: [serving /photos] }
      cafe/orders:1.0: { listens: [8080], logs: [keeping orders in /data] }
  manifests: [photos-claim.yaml, photos.yaml, orders.yaml]
  files: [tidy.sh]
  breaks:
    - { at: 1s, run: "kubectl exec deployment/photos -- touch /photos/latte.jpg /photos/terrace.jpg" }
picture: [deployment/photos, pvc/photos]
controls: []
steps:
  - { id: see }
  - { id: ask }
  - id: claim
    picture: [deployment/orders, pvc/orders, volumes]
    goals: [claimed]
    solution: ["sed 's/photos/orders/; s/5Gi/1Gi/' photos-claim.yaml > orders-claim.yaml", "kubectl apply -f orders-claim.yaml"]
    decoys: [["sed 's/photos/orders/' photos-claim.yaml | kubectl apply -f -"]]
  - id: mount
    goals: [mounted]
    solution:
      - |-
        cat > orders.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: orders
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: orders
          template:
            metadata:
              labels:
                app: orders
            spec:
              containers:
              - name: orders
                image: cafe/orders:1.0
                volumeMounts:
                - name: disk
                  mountPath: /data
              volumes:
              - name: disk
                persistentVolumeClaim:
                  claimName: orders
        EOF
      - kubectl apply -f orders.yaml
    decoys: [["printf '      volumes: [{ name: disk, persistentVolumeClaim: { claimName: orders } }]\\n' >> orders.yaml", "kubectl apply -f orders.yaml"]]
  - { id: write, ask: { options: [both, data, none], answer: data, observeAt: replace, shownBy: ["No such file"] } }
  - { id: replace }
  - { id: tidy, picture: [deployment/orders, pvc/orders] }
  - id: fix
    symptomOnly: true
    goals: [found]
    marks: { at: deployment/orders, en: "mounts the claim photos, not orders", es: "monta el claim photos, no orders" }
    shortCuts: { recreate: refuse }
  - { id: debrief }
goals:
  claimed: { object: { target: pvc/orders, path: spec.resources.requests.storage, equals: 1Gi }, stableFor: 0s }
  mounted:
    like: { target: deployment/orders, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: orders } }], containers: [{ volumeMounts: [{ mountPath: /data, subPath: null, readOnly: null }] }] } } } } }
    and:
      - like: { target: deployment/orders, has: { spec: { template: { spec: { containers: [{ volumeMounts: [{ mountPath: /data, volume: { persistentVolumeClaim: { claimName: orders } } }] }] } } } } }
      - { like: { target: deployment/orders, ready: true } }
      - { manifest: { path: /root/orders.yaml, target: deployment/orders, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: orders } }] } } } }, applied: true } }
    stableFor: 1s
  found:
    like: { target: deployment/orders, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: orders } }], containers: [{ volumeMounts: [{ mountPath: /data, subPath: null, readOnly: null }] }] } } } } }
    and:
      - like: { target: deployment/orders, has: { spec: { template: { spec: { containers: [{ volumeMounts: [{ mountPath: /data, volume: { persistentVolumeClaim: { claimName: orders } } }] }] } } } } }
      - { object: { target: pvc/orders, path: status.phase, equals: Bound } }
      - { like: { target: deployment/orders, ready: true } }
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [claimed], when: { exists: pvc/orders } }
  - { say: name, goals: [claimed], when: { failed: apply }, until: { exists: pvc/orders }, unasked: true }
  - { say: copy, goals: [claimed] }
  - { say: edit, goals: [claimed] }
  - say: indent
    goals: [mounted]
    when: { failed: "apply … orders.yaml", object: { target: deployment/orders, path: "spec.template.spec.volumes[0].name", equals: <none> } }
    unasked: true
  - { say: parts, goals: [mounted] }
  - { say: add, goals: [mounted] }
  - { say: which, goals: [found] }
  - { say: file, goals: [found] }
solutions:
  - ["kubectl rollout undo deployment/orders"]
  - ["kubectl apply -f orders.yaml"]
  - - |-
      kubectl patch deployment orders --type=merge -p '{"spec":{"template":{"spec":{"volumes":[{"name":"mine","persistentVolumeClaim":{"claimName":"orders"}},{"name":"spare","emptyDir":{}}],"containers":[{"name":"orders","image":"cafe/orders:1.0","volumeMounts":[{"name":"mine","mountPath":"/data"},{"name":"spare","mountPath":"/spare"}]}]}}}}'
decoys:
  - - |-
      kubectl patch deployment orders --type=merge -p '{"spec":{"template":{"spec":{"volumes":[{"name":"mine","persistentVolumeClaim":{"claimName":"orders"}},{"name":"spare","emptyDir":{}}],"containers":[{"name":"orders","image":"cafe/orders:1.0","volumeMounts":[{"name":"spare","mountPath":"/data"},{"name":"mine","mountPath":"/spare"}]}]}}}}'
  - ["kubectl rollout restart deployment/orders"]
  - ["kubectl exec deployment/orders -- sh -c 'echo 2 espressos > /data/order'"]
  - ["kubectl rollout undo deployment/orders", "kubectl patch deployment orders --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/template/spec/containers/0/volumeMounts/0/readOnly\",\"value\":true}]'"]
