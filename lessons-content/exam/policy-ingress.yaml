title: { en: Allow only one client, es: Permitir un solo cliente }
certs: [CKA/network-policies, CKAD/network-policies]
weight: 6
study: [first-policy, too-open]
skills: [network-policies]
cluster: "{ workers: 1, addons: { calico: true } }"
namespace: <ns>
setup: |
  for app in <app> <other>; do k run $app --image=nginx:1.27 --labels=app=$app; k expose pod $app --port=80; done
  kubectl create namespace <far>
  k run <friend> --image=busybox:1.37 --labels=role=<role> -- sleep infinity
  kubectl -n <far> run <friend> --image=busybox:1.37 --labels=role=<role> -- sleep infinity
  kubectl -n <far> run <stranger> --image=busybox:1.37 -- sleep infinity
text:
  en: Create the NetworkPolicy `<policy>`. It must not affect other pods of the namespace.
  es: Crea la NetworkPolicy `<policy>`. No debe afectar a otros pods del namespace.
goals:
  namespace:
    en: The pods with `app=<app>` accept connections only from the namespace `<far>`.
    es: Los pods con `app=<app>` solo deben aceptar conexiones del namespace `<far>`.
    check:
      reach: { from: pod/<ns>/<friend>, to: "http://<app>/", status: 0 }
      and:
        - objects: { kind: networkpolicies, namespace: <ns>, where: { spec: { ingress: [{ from: [{ $any: [{ ipBlock: {} }, { namespaceSelector: { $has: NotIn } }] }] }] } }, count: 0 }
        - reach: { from: pod/<far>/<friend>, to: "http://<app>.<ns>/" }
        - reach: { from: pod/<ns>/<friend>, to: "http://<other>/" }
    diagnosis: |
      object=$(kubectl -n <ns> get networkpolicy <policy> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec | $1"; }
      read_spec '[.ingress[]?.from[]?] | any(.namespaceSelector and .podSelector == null) and any(.podSelector and .namespaceSelector == null)' &&
        found "The fields namespaceSelector and podSelector are two entries of from, so either is enough: pods of <ns> get in too. Merge them into one entry." \
          "Los campos namespaceSelector y podSelector son dos entradas de from, y basta con una: también entran pods de <ns>. Únelos en una sola entrada."
      read_spec 'any(.ingress[]?.from[]?; .ipBlock or (.namespaceSelector | tostring | contains("NotIn")))' &&
        found "An entry of from uses ipBlock or NotIn, which does not limit the clients to the namespace <far>." \
          "Una entrada de from usa ipBlock o NotIn, y eso no limita los clientes al namespace <far>."
      read_spec 'any(.ingress[]?.from[]?; .namespaceSelector == null)' &&
        found "An entry of from has no namespaceSelector, so it admits pods of <ns>, not of <far>." \
          "Una entrada de from no tiene namespaceSelector, así que admite pods de <ns>, no de <far>."
  pods:
    en: Of that namespace, only pods with `role=<role>` may connect, and only to TCP port 80.
    es: De ese namespace solo pueden conectarse los pods con `role=<role>`, y solo al puerto TCP 80.
    check:
      like:
        target: networkpolicy/<ns>/<policy>
        has:
          spec:
            podSelector: { matchLabels: { app: <app> } }
            ingress: { $only: [{ ports: { $only: [{ port: 80, endPort: null, protocol: TCP }] }, from: { $only: [{ podSelector: { matchLabels: { role: <role> } } }] } }] }
      and:
        - reach: { from: pod/<far>/<stranger>, to: "http://<app>.<ns>/", status: 0 }
        - reach: { from: pod/<far>/<friend>, to: "http://<app>.<ns>/" }
    diagnosis: |
      object=$(kubectl -n <ns> get networkpolicy <policy> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec | $1"; }
      read_spec '[.ingress[]?.from[]?] | any(.namespaceSelector and .podSelector == null) and any(.podSelector and .namespaceSelector == null)' &&
        found "The fields namespaceSelector and podSelector are two entries of from, so either is enough: a pod of <far> needs no label. Merge them into one entry." \
          "Los campos namespaceSelector y podSelector son dos entradas de from, y basta con una: un pod de <far> no necesita la etiqueta. Únelos en una sola entrada."
      read_spec 'any(.ingress[]?; .from == null)' &&
        found "An ingress rule has no from, so it admits every client. from and ports belong in one rule." \
          "Una regla de ingress no tiene from, así que admite a cualquier cliente. from y ports van en la misma regla."
      read_spec 'any(.ingress[]?; .ports == null)' &&
        found "An ingress rule has no ports, so it opens every port, not only TCP 80." \
          "Una regla de ingress no tiene ports, así que abre todos los puertos, no solo el TCP 80."
      read_spec 'any(.ingress[]?.from[]?; .podSelector == null)' &&
        found "An entry of from has no podSelector, so it also admits pods without role=<role>." \
          "Una entrada de from no tiene podSelector, así que también admite pods sin role=<role>."
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <policy> }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      ingress:
        - ports: [{ port: 80 }]
          from:
            - namespaceSelector:
                matchLabels: { kubernetes.io/metadata.name: <far> }
              podSelector: { matchLabels: { role: <role> } }
    EOF
alsoWrong: { "    podSelector: { matchLabels: { role": "  - podSelector: { matchLabels: { role", "{ matchLabels: { app: <app> } }": "{}" }
note:
  en: Two selectors in one item of `from` must both match. In two items, either one is enough.
  es: Dos selectores en un mismo elemento de `from` deben cumplirse a la vez. En dos elementos, basta con uno.
