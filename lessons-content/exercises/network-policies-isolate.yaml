title: { en: Nobody may call it, es: Nadie puede llamarlo }
skills: [network-policies]
study: [first-policy]
minutes: 3
find: [<key>, <ours>]
draw: { key: [site, part, unit] }
cluster: "{ workers: 1, addons: { calico: true } }"
setup: |
  serve() {
    k run $1 --image=hashicorp/http-echo:1.0 --labels=app=<shop>,<key>=$2 -- -text=<page>
    k expose pod $1 --port=80 --target-port=5678
  }
  serve <app> <ours>; serve <other> <theirs>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
  cat > example.yaml <<EOF
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: example
  spec:
    podSelector:
      matchLabels:
        app: one
    ingress:
    - from:
      - podSelector:
          matchLabels:
            app: two
  EOF
picture: [pod/client, service/<app>]
text:
  en: The pod `<app>` has a security hole. It has to keep running behind its Service, to be examined, but no pod may connect to it, whatever its labels. You can start from `example.yaml`.
  es: El pod `<app>` tiene un fallo de seguridad. Debe seguir en marcha tras su Service, para examinarlo, pero ningún pod debe poder conectarse a él, tenga las etiquetas que tenga. Puedes partir de `example.yaml`.
goals:
  isolated:
    en: No pod can reach `<app>`, and the pod `client` still reaches `<other>`.
    es: Que ningún pod llegue a `<app>`, y el pod `client` siga llegando a `<other>`.
    check:
      reach: { from: pod/client, to: "http://<app>/", status: 0 }
      and:
        - endpoints: { target: service/<app>, of: [pod/<app>] }
        - reach: { from: pod/client, to: "http://<other>/", says: <page> }
        - objects: { kind: networkpolicies, where: { spec: { policyTypes: [Ingress], ingress: null } }, count: 1 }
      stableFor: 1s
hints:
  - en: Once a policy selects a pod, only what it allows gets in. Find a label that only `<app>` has, with `kubectl get pods --show-labels`.
    es: Cuando una política selecciona un pod, solo entra lo que ella permite. Busca una etiqueta que solo tenga `<app>`, con `kubectl get pods --show-labels`.
  - en: A policy without `ingress` allows nothing. Remove that part with `nano`, change the selector, and apply the file.
    es: Una política sin `ingress` no permite nada. Quita esa parte con `nano`, cambia el selector y aplica el archivo.
solutions:
  - |
    kubectl get pods --show-labels
    sed -i 's/app: one/<key>: <ours>/; /ingress:/,$d' example.yaml   # nano example.yaml
    kubectl apply -f example.yaml
alsoWrong: { "<key>: <ours>": "app: <shop>" }
shortCuts: { withoutFile: right }
note:
  en: No rule forbids anything. A policy that selects a pod and allows nothing closes it to all other pods, unless a second policy lets some in.
  es: Ninguna regla prohíbe nada. Una política que selecciona un pod y no permite nada lo cierra a todos los demás, salvo que otra política deje entrar a algunos.
