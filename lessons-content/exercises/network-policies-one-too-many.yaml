title: { en: One policy too many, es: Una política de más }
skills: [network-policies]
study: [first-policy]
minutes: 3
find: [<fourth>]
draw:
  leftover:
    - "podSelector: { matchLabels: { tier: <tier> } }, ingress: [{ from: [{ podSelector: { matchLabels: { team: <team> } } }] }]"
    - "podSelector: { matchLabels: { app: <app> } }, ingress: [{ from: [{ podSelector: {} }] }]"
cluster: "{ workers: 1, addons: { calico: true } }"
breaks: |
  k run <app> --image=hashicorp/http-echo:1.0 --labels=app=<app>,tier=<tier> -- -text=<page>
  k expose pod <app> --port=80 --target-port=5678
  for pod in <friend> <stranger>; do k run $pod --image=curlimages/curl:8.11.1 --labels=app=$pod,team=<team> --command -- sleep infinity; done
  policy() { echo "{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: $1 }, spec: { $2 } }" | k create -f -; }
  allow() { policy $1 "podSelector: { matchLabels: { app: $2 } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: $3 } } }] }]"; }
  allow <first> <app> <friend>; allow <second> <friend> <stranger>; allow <third> <stranger> <app>
  policy <fourth> '<leftover>'
picture: [pod/<stranger>, service/<app>]
text:
  en: A correct NetworkPolicy lets only the pod `<friend>` call `<app>`. Still, the pod `<stranger>` gets an answer too. One of the four policies is left over from a test. Find it, and remove it.
  es: Una NetworkPolicy correcta solo deja que el pod `<friend>` llame a `<app>`. Aun así, el pod `<stranger>` también recibe respuesta. Una de las cuatro políticas quedó de una prueba. Encuéntrala y bórrala.
goals:
  limited:
    en: "`<friend>` reaches `<app>`, `<stranger>` does not, and three policies remain."
    es: Que `<friend>` llegue a `<app>`, `<stranger>` no, y queden 3 políticas.
    check:
      reach: { from: pod/<stranger>, to: "http://<app>/", status: 0 }
      and:
        - like: { target: pod/<stranger>, ready: true }
        - reach: { from: pod/<friend>, to: "http://<app>/", says: <page> }
        - objects: { kind: networkpolicies, where: { metadata: { name: { $any: [<first>, <second>, <third>] } } }, count: 3 }
        - objects: { kind: networkpolicies, count: 3 }
      stableFor: 1s
hints:
  - en: A pod accepts what any policy that selects it allows. Which ones select `<app>`? Compare `kubectl get networkpolicies` with its labels.
    es: Un pod acepta lo que permita cualquier política que lo seleccione. ¿Cuáles seleccionan a `<app>`? Compara `kubectl get networkpolicies` con sus etiquetas.
  - en: "`kubectl describe` shows whom each lets in; a selector of `<none>` matches every pod. If you have deleted a wrong one, type `undo`."
    es: "`kubectl describe` muestra a quién deja entrar cada una; un selector `<none>` abarca todos los pods. Si borraste una que no era, escribe `deshacer`."
solutions:
  - |
    kubectl get pods --show-labels
    kubectl describe networkpolicies
    kubectl delete networkpolicy <fourth>
alsoWrong: { "<fourth>": "<fourth> <second>" }
note:
  en: Policies only allow, and what they allow adds up. A strict policy cannot take back what a loose one lets in.
  es: Las políticas solo permiten, y lo que permiten se suma. Una política estricta no puede quitar lo que deja entrar otra más abierta.
