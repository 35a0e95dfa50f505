title: { en: Closed unless it is allowed, es: Cerrado salvo que se permita }
skills: [network-policies]
study: [too-open]
hardening: 6
minutes: 4
cluster: "{ workers: 1, addons: { calico: true } }"
namespace: <ns>
setup: |
  for app in <db> <other>; do k run $app --image=nginx:1.27 --labels=app=$app; k expose pod $app --port=80; done
  k run <app> --image=busybox:1.37 --labels=app=<app> -- sleep infinity
  k run <stranger> --image=busybox:1.37 --labels=app=<stranger> -- sleep infinity
  kubectl run outsider --image=busybox:1.37 --labels=app=<app> -- sleep infinity
picture: [pod/<ns>/<app>, pod/<ns>/<db>]
text:
  en: In the namespace `<ns>`, every pod accepts connections from the whole cluster. Only one is needed, from the pod `<app>` to the pod `<db>`. Each pod has its name in the label `app`.
  es: En el namespace `<ns>`, todos los pods aceptan conexiones de todo el clúster. Solo hace falta una, del pod `<app>` al pod `<db>`. Cada pod lleva su nombre en la etiqueta `app`.
goals:
  closed:
    en: The NetworkPolicy `deny` closes all pods of the namespace, also future ones, to incoming connections.
    es: Que la NetworkPolicy `deny` cierre a las conexiones entrantes todos los pods del namespace, también los futuros.
    check:
      like:
        target: networkpolicy/<ns>/deny
        has: { spec: { podSelector: { matchLabels: null, matchExpressions: null }, policyTypes: [Ingress], ingress: null } }
      and: [{ reach: { from: pod/<ns>/<app>, to: "http://<other>/", status: 0 } }]
      stableFor: 1s
  allowed:
    en: "`<app>` reaches `http://<db>`, and no other pod does."
    es: Que `<app>` llegue a `http://<db>`, y ningún otro pod lo haga.
    check:
      reach: { from: pod/<ns>/<stranger>, to: "http://<db>/", status: 0 }
      and:
        - reach: { from: pod/<ns>/<other>, to: "http://<db>/", status: 0 }
        - reach: { from: pod/outsider, to: "http://<db>.<ns>/", status: 0 }
        - reach: { from: pod/<ns>/<app>, to: "http://<db>/" }
      stableFor: 1s
hints:
  - en: An empty `podSelector` selects all pods of the namespace. A policy of the type `Ingress` without rules allows nothing.
    es: Un `podSelector` vacío selecciona todos los pods del namespace. Una policy de tipo `Ingress` sin reglas no permite nada.
  - en: Policies add up. Write a second one that selects `<db>`, with a `podSelector` for `<app>` under `ingress` and `from`.
    es: Las policies se suman. Escribe otra que seleccione `<db>`, con un `podSelector` para `<app>` bajo `ingress` y `from`.
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: deny }
    spec: { podSelector: {}, policyTypes: [Ingress] }
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <db> }
    spec:
      podSelector: { matchLabels: { app: <db> } }
      ingress:
        - from: [{ podSelector: { matchLabels: { app: <app> } } }]
    EOF
alsoWrong: { "from: [{ podSelector": "from: [{ namespaceSelector: {}, podSelector" }
note:
  en: A pod that no policy selects accepts everything. With a policy that selects all pods, a new pod is closed until somebody opens it.
  es: Un pod que ninguna policy selecciona lo acepta todo. Con una policy que los selecciona todos, un pod nuevo está cerrado hasta que alguien lo abre.
