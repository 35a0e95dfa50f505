id: first-chart
track: basics
level: 1
mode: learn
prerequisites: [first-policy]
minutes: 8
concepts: [Helm, chart, release]
skills: [helm]
certs: [CKAD/helm, CKA/helm-kustomize, KCNA/delivery]
teaches:
  commands: [helm list, helm install, helm uninstall, helm upgrade, helm history, helm rollback]
needs:
  commands: [kubectl exec, kubectl get, kubectl scale]
  terms: [manifest, Deployment, Service, replica, rollout, kubectl, pod]
world:
  cluster: single
  manifests: [client.yaml]
  files: [Chart.yaml, values.yaml, deployment.yaml, service.yaml]
  breaks:
    - { at: 0s, run: "mkdir -p site/templates && mv Chart.yaml values.yaml site && mv deployment.yaml service.yaml site/templates && helm install menu ./site --set text=espresso" }
picture: [release/menu]
controls: []
steps:
  - { id: chart }
  - { id: release, picture: [pod/client, service/menu, release/menu] }
  - id: install
    picture: [release/menu, release/web]
    goals: [installed]
    solution: ["helm install web ./site --set text=Welcome"]
    decoys: [["helm install web ./site"], ["helm template web ./site --set text=Welcome | kubectl apply -f -"]]
  - { id: predict, picture: [pod/client, service/web, release/web], ask: { options: [kept, default, mixed], answer: default, observeAt: upgrade, shownBy: ["Coming soon"] } }
  - { id: upgrade }
  - id: rollback
    goals: [restored]
    marks: { at: release/web, en: upgrade reset text to its default, es: el upgrade devolvió text a su valor inicial }
    solution: ["helm history web", "helm rollback web 1"]
    decoys: [["kubectl rollout undo deployment/web"]]
  - { id: both, goals: [scaled] }
  - { id: debrief }
goals:
  installed:
    release: { name: web }
    and:
      - { reach: { from: pod/client, to: "http://web/", says: Welcome } }
    stableFor: 1s
  restored:
    reach: { from: pod/client, to: "http://web/", says: Welcome }
    and:
      - { release: { name: web } }
      - { object: { target: secret/sh.helm.release.v1.web.v2, path: metadata.labels.status, equals: superseded } }
      - { succeeds: "helm get manifest web | grep text=Welcome" }
    stableFor: 1s
  scaled:
    podsReady: { selector: app=web, count: 4, owned: true }
    and:
      - { release: { name: web } }
      - { object: { target: deployment/web, path: status.updatedReplicas, equals: "4" } }
      - { object: { target: deployment/web, path: status.replicas, equals: "4" } }
      - { object: { target: deployment/web, path: status.readyReplicas, equals: "4" } }
      - { reach: { from: pod/client, to: "http://web/", says: Welcome } }
      - succeeds: >-
          helm get manifest web | grep 'replicas: 4' && helm get manifest web | grep text=Welcome
          || found 'The release itself still has other values.' 'La release todavía tiene otros valores.'
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: wrong, goals: [installed], when: { release: { name: web } } }
  - { say: install, goals: [installed] }
  - { say: history, goals: [restored] }
  - { say: rollback, goals: [restored] }
  - { say: values, goals: [scaled] }
  - { say: upgrade, goals: [scaled] }
solutions:
  - ["helm upgrade web ./site --set text=Welcome --set replicas=4"]
  - ["helm upgrade web ./site --reuse-values --set replicas=4"]
decoys:
  - ["helm upgrade web ./site --set replicas=4"]
  - ["kubectl scale deployment web --replicas=4"]
