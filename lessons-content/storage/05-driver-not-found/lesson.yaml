id: driver-not-found
track: storage
level: 2
minutes: 8
prerequisites: [claim-pending]
concepts: [CSI, CSINode, DaemonSet, node labels]
skills: [pending-claims]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl -o, kubectl -n, kubectl label, kubectl edit], terms: [Deployment, kubectl, node, pod, volume, kubelet] }
certs: [CKA/extension-interfaces, CKA/storage-classes]
mode: symptom
sources: ["talk 21: Volume plugins", "AMD-AGI/Primus-SaFE#730"]
world:
  cluster: "addons: { csiNfs: true }"
  seed: 33
  clock: "14:00"
  settle: 12s
  files: [radio.yaml]
  breaks:
    - { at: 0s, run: "kubectl label node node-1 node-2 disk=shared; kubectl patch daemonset csi-nfs-node -n kube-system -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"disk\":\"shared\"}}}}}'" }
    - { at: 15s, clock: "17:30", run: "kubectl apply -f radio.yaml" }
    - { at: 35s, clock: "18:00" }
picture: [deployment/radio, nodes, volumes]
marks: { at: csidriver/nfs.csi.k8s.io, en: driver runs only on nodes with disk=shared, es: el driver solo corre en nodos con disk=shared }
changeLog:
  - { en: "14:00 nodes: to save memory, system pods run only where they are needed", es: "14:00 nodos: para ahorrar memoria, los pods del sistema corren solo donde hacen falta" }
  - { en: "17:30 radio: three pods for Saturday night, one on each node", es: "17:30 radio: tres pods para el sábado por la noche, uno en cada nodo" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [radio] }
  - { id: debrief }
goals:
  radio: { podsReady: { selector: app=radio, count: 3, nodes: 3, of: deployment/radio }, stableFor: 3s }
shortCuts: { untilRestart: right }   # radio allows one pod on each node, so a surge pod finds none
hints:
  - { when: { notRun: "events" }, say: event }
  - { when: { notRun: "csinode" }, say: registered }
  - { when: { notRun: "daemonset" }, say: who }
  - { say: selector }
  - { say: label }
solutions:
  - ["kubectl label node node-3 disk=shared"]
  - ["kubectl patch daemonset csi-nfs-node -n kube-system --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/nodeSelector/disk\"}]'"]
weak:
  - say: no-volume
    keepsOpen: radio
    when: [{ like: { target: deployment/radio, has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: records } }], containers: [{ volumeMounts: [{ mountPath: /records }] }] } } } } }, met: false }]
    run:
      - "kubectl scale deployment radio --replicas=0"
      - "kubectl patch deployment radio --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/volumes\",\"value\":[{\"name\":\"records\",\"emptyDir\":{}}]}]'"
      - "sleep 40"
      - "kubectl scale deployment radio --replicas=3"
decoys:
  - ["kubectl delete pod -l app=radio --wait=false"]
  - ["kubectl rollout restart deployment csi-nfs-controller -n kube-system"]
presenter: { notes: true, checkpoints: [look, fix] }
