id: no-shell
track: tour
level: 1
minutes: 7
prerequisites: [silent-log]
concepts: [kubectl exec, kubectl debug, ephemeral containers, localhost]
skills: [logs]
teaches: { commands: [kubectl debug] }
needs: { commands: [kubectl get, kubectl exec, kubectl logs, nano], terms: [kubectl, pod, Service, container, image] }
certs: [CKAD/debugging]
mode: fix
sources: ["kubernetes/website#7281"]
world:
  cluster: small
  clock: "10:15"
  settle: 12s
  manifests: [oracle.yaml, pilgrim.yaml]
picture: [pod/pilgrim, service/oracle]
marks: { at: statefulset/oracle, en: listens only on 127.0.0.1, es: solo escucha en 127.0.0.1 }
changeLog:
  - { en: "10:15 oracle: moved from a developer's laptop to the cluster, with the options it had there", es: "10:15 oracle: mudado de la laptop de un desarrollador al clúster, con las mismas opciones" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [works, no-program, refused], answer: no-program, observeAt: inside, shownBy: ["executable file not found"] } }
  - { id: inside }
  - { id: debug }
  - { id: suspect, ask: { options: [asleep, port, inward], answer: inward, evidence: ["127.0.0.1:5678"], observeAt: fix } }
  - { id: fix, goals: [answers] }
  - { id: debrief }
goals:
  answers:
    reach: { from: pod/pilgrim, to: "http://oracle/", status: 200, says: Perhaps }
    and:
      - { endpoints: { target: service/oracle, of: [statefulset/oracle] } }
    stableFor: 4s
shortCuts: { recreate: remark }
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { notRun: "kubectl debug" }, say: beside }
  - { say: address }
  - { say: file }
solutions:
  - ["sed -i 's/127.0.0.1:/:/' oracle.yaml", "kubectl apply -f oracle.yaml"]
  - ["sed -i 's/127.0.0.1:/0.0.0.0:/' oracle.yaml", "kubectl apply -f oracle.yaml"]
weak:
  - say: file
    when: [{ manifest: { path: /root/oracle.yaml, target: statefulset/oracle, applied: true }, met: false }]
    run: ["kubectl patch statefulset oracle --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/args/1\"}]'"]
decoys:
  - ["kubectl rollout restart statefulset oracle"]
  - ["kubectl patch service oracle -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":80}]}}'"]
  - ["kubectl delete pod oracle-0 --wait=false"]
presenter: { notes: true, checkpoints: [look, fix] }
