id: silent-log
track: tour
level: 1
minutes: 6
prerequisites: [last-words]
concepts: [logs, stdout, kubectl exec, sidecar]
skills: [logs, sidecars]
needs: { commands: [kubectl get, kubectl logs, kubectl set, kubectl exec], terms: [Deployment, kubectl, pod, probe] }
certs: [CKA/container-output, CKAD/container-logs]
mode: symptom
sources: ["go-gitea/gitea#8050"]
world:
  cluster: small
  clock: "19:30"
  settle: 20s
  manifests: [tickets.yaml]
picture: [deployment/tickets]
marks: { at: deployment/tickets, en: SEATS is not a number, es: SEATS no es un número }
changeLog:
  - { en: "19:30 tickets: new program for the box office, set up by the cinema's owner herself", es: "19:30 tickets: programa nuevo para la taquilla, configurado por la propia dueña del cine" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [open, heard] }
  - { id: debrief }
goals:
  open:
    podsReady: { namespace: default, selector: app=tickets, count: 1, owned: true, runs: SEATS, probe: /tmp/open }
    and:
      - { like: { target: deployment/tickets, ready: true } }
    stableFor: 3s
  heard: { log: { pods: default/tickets-, has: "sold a ticket" }, stableFor: 1s }
forbid: [{ deleted: deployment/tickets }]
shortCuts: { recreate: remark }
hints:
  - { when: { run: "rollout restart" }, say: restarted }
  - { when: { goal: open, met: true }, say: link, goals: [heard] }
  - { say: inside, goals: [open] }
  - { say: read, goals: [open] }
  - { say: settings, goals: [open] }
  - { say: seats, goals: [open] }
  - { say: variables, goals: [heard] }
solutions:
  - ["kubectl exec deployment/tickets -- tail -n 3 /var/log/tickets.log", "kubectl set env deployment tickets SEATS=12 LOG=/dev/stdout"]
  - ["kubectl set env deployment tickets SEATS=12", "kubectl patch deployment tickets -p '{\"spec\":{\"template\":{\"spec\":{\"volumes\":[{\"name\":\"logs\",\"emptyDir\":{}}],\"containers\":[{\"name\":\"tickets\",\"volumeMounts\":[{\"name\":\"logs\",\"mountPath\":\"/var/log\"}]},{\"name\":\"reader\",\"image\":\"busybox:1.36\",\"command\":[\"tail\",\"-n+1\",\"-F\",\"/var/log/tickets.log\"],\"volumeMounts\":[{\"name\":\"logs\",\"mountPath\":\"/var/log\"}]}]}}}}'"]
weak:
  - say: this-pod-only
    keepsOpen: heard
    when:
      - { object: { target: deployment/tickets, path: spec.template.spec, has: /dev/std }, met: false }
      - { object: { target: deployment/tickets, path: spec.template.spec, has: /proc/ }, met: false }
      - { object: { target: deployment/tickets, path: spec.template.spec, has: tail }, met: false }
      - { object: { target: deployment/tickets, path: spec.template.spec, has: "tee " }, met: false }
      - { object: { target: deployment/tickets, path: "spec.template.spec.containers[0].command", has: '>> \"$LOG\"' } }
    run: ["kubectl set env deployment tickets SEATS=12", "kubectl rollout status deployment tickets", "sleep 5", "kubectl exec deployment/tickets -- ln -sf /dev/stdout /var/log/tickets.log"]
  - say: seats
    keepsOpen: open
    when: [{ like: { target: deployment/tickets, has: { spec: { template: { spec: { containers: [{ $any: [{ env: [{ name: SEATS, value: "12" }] }, { env: [{ name: SEATS, valueFrom: {} }] }, { envFrom: [{}] }] }] } } } } }, met: false }]
    run: ["kubectl set env deployment tickets SEATS=1 LOG=/dev/stdout"]
decoys:
  - ["kubectl rollout restart deployment tickets"]
  - ["kubectl set env deployment tickets SEATS=12"]
  - ["kubectl set env deployment tickets LOG=/dev/stdout"]
  - ["kubectl exec deployment/tickets -- touch /tmp/open"]
  - ["kubectl patch deployment tickets --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'"]
presenter: { notes: true, checkpoints: [look, fix] }
