id: pod-security
track: at-work
level: 1
mode: learn
prerequisites: [first-role]
minutes: 9
concepts: [Pod Security Standards, Pod Security Admission, securityContext, runAsNonRoot]
skills: [pod-security]
certs: [CKAD/security-contexts, CKS/pod-security-standards]
teaches:
  commands: [kubectl label ns, kubectl get events]
  terms: [Pod Security]
needs:
  commands: [kubectl get, kubectl exec, kubectl label, kubectl rollout, kubectl run, kubectl describe, kubectl logs, kubectl apply, kubectl delete, kubectl set, kubectl -l, nano]
  terms: [pod, node, container, image, namespace, label, Deployment, ReplicaSet, API server, event, manifest, kubectl, rollout]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { user: 1000, listens: [5000], logs: [listening on port 5000], http: { /: "espresso, tea, cake\n" } }
  manifests: [menu.yaml, web.yaml, toolbox.yaml]
picture: [namespace/default, security]
controls: []
steps:
  - { id: see, picture: [namespace/default] }
  - { id: levels, picture: [namespace/default, security] }
  - { id: warn, picture: [pod/toolbox, deployment/web, security] }
  - { id: warned }
  - { id: rehearse }
  - { id: preview, ask: { options: [stopped, stay, label], answer: stay, observeAt: enforce, shownBy: ["toolbox 1/1 Running"] } }
  - { id: enforce }
  - { id: refused }
  - { id: bare, ask: { options: [error, pending, none], answer: none, observeAt: restart, shownBy: ["1 0 0"] } }
  - { id: restart }
  - { id: event }
  - id: harden
    goals: [passes]
    solution:
      - |-
        cat >> web.yaml <<EOF
                securityContext:
                  runAsNonRoot: true
                  allowPrivilegeEscalation: false
                  capabilities: { drop: [ALL] }
                  seccompProfile: { type: RuntimeDefault }
        EOF
      - kubectl apply -f web.yaml
    decoys:
      - ["echo '        securityContext: { runAsNonRoot: true }' >> web.yaml", "kubectl apply -f web.yaml"]
      - ["kubectl label ns default pod-security.kubernetes.io/enforce- pod-security.kubernetes.io/warn-"]
  - { id: fix, goals: [runs, all] }
  - { id: debrief, picture: [deployment/web, security] }
goals:
  passes:
    manifest: { path: /root/web.yaml, target: deployment/web, has: { spec: { template: { spec: { containers: [{ securityContext: { allowPrivilegeEscalation: false } }] } } } }, applied: true }
    and:
      # The API server judges the template, wherever each field stands.
      - succeeds: |-
          kubectl label ns default --overwrite pod-security.kubernetes.io/warn=restricted &&
          ! kubectl set env deployment/web CHECK=1 2>&1 | grep -q violate ||
          found 'The warning of kubectl apply names what is missing.' 'El aviso de kubectl apply dice qué falta.'
    stableFor: 1s
  runs:
    like: { target: deployment/web, ready: true }
    and: [{ podsReady: { selector: app=web, count: 1, of: deployment/web, runs: nginx } }]
    stableFor: 3s
  all:
    like: { target: namespace/default, has: { metadata: { labels: { pod-security.kubernetes.io/enforce: restricted } } } }
    and:
      # Setting the label again makes the API server judge the pods that exist.
      - succeeds: |-
          kubectl label ns default pod-security.kubernetes.io/enforce- &&
          ! kubectl label ns default pod-security.kubernetes.io/enforce=restricted 2>&1 | grep -q violate ||
          found 'A pod from before the label is still there.' 'Aún queda un pod de antes de la etiqueta.'
    stableFor: 1s
shortCuts: { recreate: remark, noPolicies: refuse }
hints:
  - { say: indent, goals: [passes], when: { failed: "apply … web.yaml" }, unasked: true }
  - { say: model, goals: [passes] }
  - { say: add, goals: [passes] }
  - { say: user, goals: [runs], when: { object: { target: deployment/web, path: spec.template.spec, has: runAsUser } } }
  - { say: why, goals: [runs] }
  - { say: root, goals: [runs] }
  - { say: image, goals: [runs] }
  - { say: stays, goals: [all] }
solutions:
  - ["sed -i 's#image: nginx#image: nginxinc/nginx-unprivileged#' web.yaml", "kubectl apply -f web.yaml", "kubectl delete pod toolbox"]
  - ["kubectl delete -f toolbox.yaml", "kubectl set image deployment/web web=nginxinc/nginx-unprivileged:1.29"]
  - - "printf '          runAsUser: 101\\n        volumeMounts: [{ name: cache, mountPath: /var/cache/nginx }, { name: run, mountPath: /run }]\\n      volumes: [{ name: cache, emptyDir: {} }, { name: run, emptyDir: {} }]\\n' >> web.yaml"
    - kubectl apply -f web.yaml
    - kubectl delete pod toolbox
decoys:
  - ["kubectl set image deployment/web web=nginxinc/nginx-unprivileged:1.29"]
  - ["echo '          runAsUser: 1000' >> web.yaml", "kubectl apply -f web.yaml", "kubectl delete pod toolbox"]
  - ["kubectl label ns default --overwrite pod-security.kubernetes.io/enforce=baseline", "sed -i /runAsNonRoot/d web.yaml", "kubectl apply -f web.yaml", "kubectl delete pod toolbox"]
