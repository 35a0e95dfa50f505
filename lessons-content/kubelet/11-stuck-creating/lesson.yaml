id: stuck-creating
track: kubelet
level: 2
minutes: 9
prerequisites: [first-rollout]
concepts: [images, kubelet configuration, serializeImagePulls, maxParallelImagePulls]
skills: [kubelet]
teaches: { commands: [kubectl events, systemctl restart, ssh] }
needs: { commands: [kubectl get, kubectl describe, kubectl -l, kubectl -A, kubectl -o, kubectl -n, nano], terms: [Deployment, event, image, kubectl, pod, namespace, node, kubelet, container] }
certs: [CKA/clusters-and-nodes]
mode: fix
sources: ["talk 34: --serialize-image-pulls=false", "kubernetes/kubernetes#109673", "kubernetes/kubernetes#83471"]
world:
  cluster: small
  clock: "09:40"
  settle: 8s
  breaks:
    - { at: 3s, clock: "09:40", run: "kubectl apply -f models.yaml" }
    - { at: 10s, clock: "09:50", run: "kubectl apply -f till.yaml" }
    - { at: 50s, clock: "10:00", run: "kubectl get pods" }
  files: [models.yaml, till.yaml]
picture: [machines, deployment/till]
marks: { at: node-2/kubelet, en: pulls one image at a time, es: solo una descarga a la vez }
changeLog:
  - { en: "09:40 science: eight language models to be compared, on the node with the graphics card", es: "09:40 science: ocho modelos de lenguaje por comparar, en el nodo de la tarjeta gráfica" }
  - { en: "09:50 till: installed on node-2, where the receipt printer is", es: "09:50 till: la caja, instalada en node-2, donde está la impresora de tickets" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [registry, name, queue], answer: queue, evidence: ['Pulling image "vllm', "vllm/vllm-openai"], observeAt: predict } }
  - { id: predict, ask: { options: [soon, last, never], answer: last, observeAt: debrief } }
  - { id: fix, goals: [sells, science] }
  - { id: debrief, picture: [close-up/kubelet, deployment/till] }
goals:
  sells:
    podsReady: { namespace: default, selector: app=till, count: 1, of: deployment/till, runs: redis }
    and:
      - { objects: { kind: pods, selector: app=till, where: { spec: { nodeName: { $not: node-2 } } }, count: 0 } }
    stableFor: 3s
  science: { objects: { kind: pods, namespace: science, count: 8 }, stableFor: 0s }
forbid: [{ deleted: pod/science/model-2 }, { deleted: pod/science/model-8 }]
hints:
  - { when: { run: "delete pod" }, say: queue-again, goals: [sells] }
  - { when: { notRun: "-A" }, say: neighbours, goals: [sells] }
  - { say: setting, goals: [sells] }
  - { say: file, goals: [sells] }
solutions:
  - ["ssh node-2 \"printf 'serializeImagePulls: false\\nmaxParallelImagePulls: 3\\n' >> /var/lib/kubelet/config.yaml\"", "ssh node-2 systemctl restart kubelet"]
weak:
  - say: past-the-queue
    keepsOpen: sells
    when: [{ setting: { of: node-2/kubelet, name: serializeImagePulls, equals: "false" }, met: false }]
    run: ["ssh node-2 crictl pull redis:7.4", "kubectl delete pod -l app=till --wait=false"]
  - say: no-limit
    when: [{ setting: { of: node-2/kubelet, name: maxParallelImagePulls, equals: <none> } }]
    run: ["ssh node-2 'echo serializeImagePulls: false >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'"]
  - say: past-the-queue
    keepsOpen: sells
    when: [{ setting: { of: node-2/kubelet, name: maxParallelImagePulls, equals: 1 } }]
    run: ["ssh node-2 \"printf 'serializeImagePulls: false\\nmaxParallelImagePulls: 1\\n' >> /var/lib/kubelet/config.yaml\"", "ssh node-2 systemctl restart kubelet", "ssh node-2 crictl pull redis:7.4", "kubectl delete pod -l app=till --wait=false"]
  - say: high-limit
    when: [{ setting: { of: node-2/kubelet, name: maxParallelImagePulls, atLeast: 20 } }]
    run: ["ssh node-2 \"printf 'serializeImagePulls: false\\nmaxParallelImagePulls: 100\\n' >> /var/lib/kubelet/config.yaml\"", "ssh node-2 systemctl restart kubelet"]
decoys:
  - ["kubectl delete pod -l app=till --wait=false"]
  - ["kubectl rollout restart deployment till"]
  - ["kubectl scale deployment till --replicas=2"]
presenter: { notes: true, checkpoints: [look, fix] }
