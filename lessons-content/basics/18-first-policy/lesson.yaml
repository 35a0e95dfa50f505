id: first-policy
track: basics
level: 1
mode: learn
prerequisites: [first-ingress]
minutes: 8
concepts: [NetworkPolicy, labels]
skills: [network-policies]
certs: [CKA/network-policies, CKAD/network-policies, KCNA/security]
teaches:
  commands: [kubectl describe networkpolicy, kubectl get pods --show-labels]
  terms: [NetworkPolicy]
needs:
  commands: [kubectl get, kubectl exec, kubectl apply, kubectl describe, kubectl label, nano, kubectl edit]
  terms: [pod, label, selector, Service, Ingress, kubectl]
world:
  cluster: |
    workers: 1
    addons: { calico: true }
    images:
      cafe/safe:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "takings: 1,240\n" } }
      cafe/orders:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "table 4: 2 teas\n" } }
  manifests: [cafe.yaml, safe-policy.yaml]
  files: [new-till.sh, till.yaml]
picture: [pod/guest, service/orders, labels]
controls: []
steps:
  - { id: open }
  - id: see
    picture: [pod/office, service/safe, pod/guest, networkpolicy/safe, service/safe]
  - { id: read }
  - id: write
    picture: [pod/till, service/orders, pod/guest, networkpolicy/orders, service/orders]
    goals: [shut, served]
    solution: ["sed 's/safe/orders/; s/office/till/' safe-policy.yaml > orders-policy.yaml", "kubectl apply -f orders-policy.yaml"]
    decoys:
      - ["sed 's/safe/orders/' safe-policy.yaml | kubectl apply -f -"]
      - ["kubectl delete pod guest"]
      - ["sed 's/name: safe/name: orders/; s/office/till/; /app: safe/d' safe-policy.yaml | kubectl apply -f -"]
  - { id: sam }
  - id: fix
    symptomOnly: true
    goals: [again, still]
    marks: { at: pod/till, en: the policy admits only app=till, es: la política solo admite app=till }
  - { id: debrief }
goals:
  shut:
    reach: { from: pod/guest, to: "http://orders/", status: 0 }
    and:
      - { like: { target: networkpolicy/orders, has: { spec: { podSelector: { matchLabels: { app: orders } }, ingress: { $only: [{ from: { $only: [{ podSelector: { matchLabels: { app: till } } }] } }] } } } } }
      - { reach: { from: pod/office, to: "http://orders/", status: 0 } }
    stableFor: 1s
  served: { reach: { from: pod/till, to: "http://orders/", says: teas }, stableFor: 1s }
  again: { reach: { from: pod/till, to: "http://orders/", says: teas }, stableFor: 1s }
  still:
    reach: { from: pod/guest, to: "http://orders/", status: 0 }
    and:
      - { reach: { from: pod/office, to: "http://orders/", status: 0 } }
    stableFor: 1s
hints:
  - { say: labels, goals: [shut, served] }
  - { say: copy, goals: [shut, served] }
  - { say: who, goals: [again, still] }
  - { say: compare, goals: [again, still] }
  - { say: either, goals: [again, still] }
solutions:
  - ["kubectl get pods --show-labels", "sed -i 's/app: checkout/app: till/' till.yaml", "kubectl apply -f till.yaml"]
  - ["sed -i 's/app: till/app: checkout/' orders-policy.yaml", "kubectl apply -f orders-policy.yaml"]
weak:
  - say: label
    when:
      - { object: { target: pod/till, path: metadata.labels.app, equals: till } }
      - { manifest: { path: /root/till.yaml, target: pod/till, has: { metadata: { labels: { app: checkout } } } } }
    run: ["kubectl label pod till app=till --overwrite"]
decoys:
  - ["kubectl delete networkpolicy orders"]
  - ["kubectl rollout restart deployment/orders"]
  - ["sed 's/safe/orders/; s/app: office/app: checkout/' safe-policy.yaml | kubectl apply -f -", "kubectl label pod office app=checkout --overwrite"]
