title: { en: A policy that stops nobody, es: Una política que no frena a nadie }
skills: [network-policies]
study: [first-policy]
minutes: 3
draw:
  spec:
    - "podSelector: { matchLabels: { name: <app> } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: <friend> } } }] }]"
    - "podSelector: { matchLabels: { app: <friend> } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: <app> } } }] }]"
    - "podSelector: { matchLabels: { app: <app> } }, ingress: [{ from: [{ podSelector: { matchLabels: { team: <team> } } }] }]"
cluster: "{ workers: 1, addons: { calico: true } }"
breaks: |
  k run <app> --image=hashicorp/http-echo:1.0 --labels=app=<app> -- -text=<page>
  k expose pod <app> --port=80 --target-port=5678
  for pod in <friend> <stranger> <third>; do k run $pod --image=curlimages/curl:8.11.1 --labels=app=$pod,team=<team> --command -- sleep infinity; done
  echo '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: <policy> }, spec: { <spec> } }' | k apply -f -
picture: [pod/<stranger>, service/<app>]
text:
  en: Only the pod `<friend>` should be able to call `<app>`, and the NetworkPolicy `<policy>` was written for that. But the pod `<stranger>` gets an answer too.
  es: Solo el pod `<friend>` debería poder llamar a `<app>`, y para eso se escribió la NetworkPolicy `<policy>`. Pero el pod `<stranger>` también recibe respuesta.
goals:
  limited:
    en: "`<friend>` reaches `<app>`. The other pods still run, and do not reach it."
    es: Que `<friend>` llegue a `<app>`, y los demás pods sigan en marcha sin llegar.
    check:
      reach: { from: pod/<stranger>, to: "http://<app>/", status: 0 }
      and:
        - like: { target: pod/<stranger>, ready: true }
        - reach: { from: pod/<friend>, to: "http://<app>/", says: <page> }
        - reach: { from: pod/<third>, to: "http://<app>/", status: 0 }
        - like: { target: pod/<third>, ready: true }
      stableFor: 1s
hints:
  - en: Which pods does the policy protect, and which does it let in? Read `kubectl describe networkpolicy`.
    es: ¿A qué pods protege la política, y a cuáles deja entrar? Lee `kubectl describe networkpolicy`.
  - en: Compare both selectors with `kubectl get pods --show-labels`, and correct them with `kubectl edit`.
    es: Compara los dos selectores con `kubectl get pods --show-labels`, y corrígelos con `kubectl edit`.
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <policy> }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      ingress:
      - from:
        - podSelector: { matchLabels: { app: <friend> } }
    EOF
decoys:
  - kubectl delete pod <stranger>
note:
  en: The first selector must match the pod to protect, and the one under `from` only the callers. A wrong selector causes no error, so always test the call that must fail.
  es: El primer selector debe coincidir con el pod protegido, y el de `from`, solo con quienes pueden llamar. Un selector equivocado no da error, así que prueba siempre la llamada que debe fallar.
