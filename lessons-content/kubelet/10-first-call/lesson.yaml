id: first-call
track: kubelet
level: 2
minutes: 10
prerequisites: [init-0-of-1]
concepts: [sidecar, init containers, startup probe, Job]
skills: [sidecars, jobs]
teaches: { commands: [kubectl replace], terms: [sidecar, init container] }
needs: { commands: [kubectl get, kubectl logs, nano, kubectl apply], terms: [container, Job, kubectl, pod, probe] }
certs: [CKAD/multi-container-pods, CKAD/workload-types]
mode: fix
sources: ["istio/istio#11130"]
world:
  cluster: small
  clock: "16:00"
  settle: 25s
  manifests: [payroll.yaml]
picture: [job/payroll]
marks: { at: job/payroll, en: payroll starts before its tunnel is open, es: payroll arranca antes de abrirse su túnel }
changeLog:
  - { en: "16:00 payroll: the bank is reached through an encrypted tunnel now; its container was added to the pod", es: "16:00 payroll: al banco se llega ahora por un túnel cifrado; se añadió su contenedor al pod" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: suspect, ask: { options: [bank, network, order], answer: order, evidence: ["tunnel is open"], observeAt: predict } }
  - { id: predict, ask: { options: [done, forever, fails], answer: forever, observeAt: debrief } }
  - { id: sidecar }
  - { id: fix, goals: [paid] }
  - { id: debrief }
goals:
  paid:
    object: { target: job/payroll, path: status.succeeded, equals: "1" }
    and:
      - { log: { pods: default/payroll-, has: "transfer accepted" } }
      - { manifest: { path: /root/payroll.yaml, target: job/payroll, applied: true, has: { spec: { template: { spec: { initContainers: [{ name: tunnel, restartPolicy: Always, startupProbe: {} }] } } } } } }
    stableFor: 1s
hints:
  - { when: { notRun: "-c tunnel" }, say: both-logs }
  - { say: init }
  - { say: two-fields }
  - { say: replace }
solutions:
  - - "sed -i -e 's/^      containers:/      initContainers:/' -e 's/^        - name: tunnel/&\\n          restartPolicy: Always/' -e 's/readinessProbe/startupProbe/' -e 's/^        - name: payroll/      containers:\\n&/' payroll.yaml"
    - "kubectl replace --force -f payroll.yaml"
decoys:
  - ["kubectl replace --force -f payroll.yaml"]
  - ["sed -i 's/echo \"asking/sleep 10; echo \"asking/' payroll.yaml", "kubectl replace --force -f payroll.yaml"]
  - - "sed -i -e 's/^      containers:/      initContainers:/' -e 's/readinessProbe/livenessProbe/' -e '/livenessProbe/,/periodSeconds/d' -e 's/^        - name: payroll/      containers:\\n&/' payroll.yaml"
    - "kubectl replace --force -f payroll.yaml"
presenter: { notes: true, checkpoints: [look, fix] }
