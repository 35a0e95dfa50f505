title: { en: A Deployment without pods, es: Un Deployment sin pods }
skills: [admission]
study: [absent-guard]
minutes: 3
find: [<field>, <key>]
draw: { key: [owner, team, cost-center], field: [labels, annotations] }
settle: 3s
setup: |
  k create -f - <<EOF
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: { name: <policy> }
  spec:
    matchConstraints:
      resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
    validations:
      - expression: "has(object.metadata.<field>) && '<key>' in object.metadata.<field>"
        message: every pod needs the key <key> in its <field>
  ---
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: <policy> }
  spec:
    policyName: <policy>
    validationActions: [Deny]
    matchResources: { namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } } }
  EOF
breaks: k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` was created without an error, but it has no pods, not even Pending ones. Find out why, and fix it. Change only the Deployment.
  es: El Deployment `<app>` se creó sin errores, pero no tiene pods, ni siquiera en Pending. Averigua por qué y arréglalo. Cambia solo el Deployment.
goals:
  running:
    en: Two pods of `<app>` are Ready, and the cluster's rules are as before.
    es: Dos pods de `<app>` listos, sin cambiar las reglas del clúster.
    check:
      podsReady: { selector: app=<app>, count: 2, of: deployment/<app> }
      and:
        - succeeds: kubectl run probe --image=nginx:1.27 --dry-run=server 2>&1 | grep -q 'denied request'
        - like: { target: deployment/<app>, has: { spec: { template: { metadata: { <field>: { $has: <key> } } } } } }
      stableFor: 1s
hints:
  - en: A ReplicaSet creates the pods. `describe` it, and read its events.
    es: Los pods los crea un ReplicaSet. Haz `describe` de él, y lee sus eventos.
  - en: A policy refuses the pods, and says what they lack. Pods get their metadata from `spec.template.metadata`; any value will do.
    es: Una policy rechaza los pods, y dice qué les falta. Los pods reciben su metadata de `spec.template.metadata`; sirve cualquier valor.
solutions:
  - |
    kubectl describe replicaset -l app=<app> --show-events | tail -n 1
    kubectl patch deployment <app> -p 'spec: { template: { metadata: { <field>: { <key>: <value> } } } }'
decoys:
  - kubectl delete validatingadmissionpolicybinding <policy>; sleep 2; kubectl rollout restart deployment <app>
note:
  en: A rule for pods lets their Deployment pass. The refusal goes to the ReplicaSet, so you find it in that object's events.
  es: Una regla para pods deja pasar su Deployment. El rechazo le llega al ReplicaSet, así que lo encuentras en los eventos de ese objeto.
