title: { en: Limit outgoing connections, es: Limitar las conexiones salientes }
certs: [CKA/network-policies, CKAD/network-policies]
weight: 6
study: [first-policy, nothing-resolves]
skills: [network-policies]
cluster: "{ workers: 1, addons: { calico: true } }"
namespace: <ns>
setup: |
  for app in <db> <other>; do k run $app --image=nginx:1.27 --labels=app=$app; k expose pod $app --port=80; done
  for app in <app> <free>; do k run $app --image=busybox:1.37 --labels=app=$app -- sleep infinity; done
text:
  en: Create the NetworkPolicy `<policy>`, which applies only to the pods with `app=<app>`.
  es: Crea la NetworkPolicy `<policy>`, que solo se aplica a los pods con `app=<app>`.
goals:
  limited:
    en: They may connect to the pods with `app=<db>`, but not to other applications.
    es: Pueden conectarse a los pods con `app=<db>`, pero no a otras aplicaciones.
    check:
      like: { target: networkpolicy/<ns>/<policy>, has: { spec: { podSelector: { matchLabels: { app: <app> } } } } }
      and:
        - succeeds: |
            get() { kubectl -n <ns> exec $1 -- wget -q -T 2 -O - $(kubectl -n <ns> get pod $2 -o jsonpath='{.status.podIP}'); }
            get <app> <db> ||
              found "The pod <app> cannot connect to the pod <db> on port 80." "El pod <app> no puede conectarse al puerto 80 del pod <db>."
            get <free> <other> ||
              found "Other pods are blocked too: <free> cannot connect to <other>." \
                "También se bloquean otros pods: <free> no puede conectarse a <other>."
            ! get <app> <other> ||
              found "The pod <app> can still connect to the pod <other>." "El pod <app> todavía puede conectarse al pod <other>."
  names:
    en: The pods can still resolve names, over UDP and TCP, so that `http://<db>` answers.
    es: Los pods deben poder seguir resolviendo nombres, por UDP y TCP, de modo que `http://<db>` responde.
    check:
      like:
        target: networkpolicy/<ns>/<policy>
        has:
          spec:
            policyTypes: [Egress]
            egress: [{ $any: [{ ports: [{ protocol: TCP, port: { $any: [53, dns-tcp, null] } }] }, { ports: null, to: { $has: kube- } }] }]
      and: [{ reach: { from: pod/<ns>/<app>, to: "http://<db>/" } }]
    diagnosis: |
      object=$(kubectl -n <ns> get networkpolicy <policy> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec | $1"; }
      read_spec '.policyTypes | index("Egress")' || exit
      read_spec 'any(.egress[]?; .ports == null and (.to == null or (.to | tostring | contains("kube-"))))' && exit
      seen=$(read_spec '[.egress[]?.ports[]? | "\(.protocol) \(.port // "*")"] | join(", ")')
      for protocol in UDP TCP; do
        echo "$seen" | grep -qE "$protocol (53|dns|dns-tcp|[*])(,|$)" ||
          found "No egress rule allows $protocol to port 53, which DNS needs. The ports in the rules are %s." \
            "Ninguna regla de egress permite $protocol al puerto 53, que el DNS necesita. Los puertos de las reglas son %s." "$seen"
      done
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <policy> }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      policyTypes: [Egress]
      egress:
        - to: [{ podSelector: { matchLabels: { app: <db> } } }]
        - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
          to:
            - namespaceSelector:
                matchLabels: { kubernetes.io/metadata.name: kube-system }
              podSelector: { matchLabels: { k8s-app: kube-dns } }
    EOF
alsoWrong: { "port: 53": "port: 54", ", { port: 53, protocol: TCP }": "" }
note:
  en: A client repeats a DNS query over TCP when the answer is too large for UDP. Allow both protocols, and only to the DNS pods.
  es: Un cliente repite la consulta DNS por TCP cuando la respuesta no cabe en UDP. Permite los dos protocolos, y solo hacia los pods de DNS.
