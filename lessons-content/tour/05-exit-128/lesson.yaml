id: exit-128
track: tour
level: 1
minutes: 5
prerequisites: [first-look]
concepts: [image, entrypoint, command, args, exit code]
skills: [crashing-pods]
needs: { commands: [kubectl get, kubectl exec, kubectl logs, kubectl describe, kubectl -l, nano], terms: [Deployment, kubectl, pod, Service] }
certs: [CKAD/images, KCNA/containers]
mode: symptom
sources: ["kubernetes/kubernetes#8235"]
world:
  cluster: small
  clock: "08:40"
  settle: 25s
  manifests: [parrot.yaml, sailor.yaml]
picture: [pod/sailor, service/parrot]
marks: { at: deployment/parrot, en: "options are in command, not args", es: "opciones en command, no en args" }
changeLog:
  - { en: "08:40 parrot: first deployment, from a ready-made image with two options", es: "08:40 parrot: primer despliegue, con una imagen ya hecha y dos opciones" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [talks] }
  - { id: debrief }
goals:
  talks:
    reach: { from: pod/sailor, to: "http://parrot/", status: 200 }
    and:
      - { podsReady: { selector: app=parrot, count: 1, of: deployment/parrot, runs: http-echo } }
      - { endpoints: { target: service/parrot, of: [deployment/parrot] } }
    stableFor: 4s
shortCuts: { recreate: remark }
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { say: log }
  - { say: where }
  - { say: program }
  - { say: two-fields }
  - { say: file }
solutions:
  - ["sed -i 's/command:/args:/' parrot.yaml", "kubectl apply -f parrot.yaml"]
weak:
  - say: file
    when: [{ manifest: { path: /root/parrot.yaml, target: deployment/parrot, applied: true }, met: false }]
    run: ["kubectl patch deployment parrot -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"parrot\",\"command\":[\"/http-echo\",\"-text=Welcome!\",\"-listen=:8080\"]}]}}}}'"]
decoys:
  - ["kubectl rollout restart deployment parrot"]
  - ["kubectl set image deployment parrot parrot=hashicorp/http-echo:0.2.3"]
  - ["kubectl scale deployment parrot --replicas=2"]
presenter: { notes: true, checkpoints: [look, fix] }
