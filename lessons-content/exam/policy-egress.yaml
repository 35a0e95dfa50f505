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
      exists: networkpolicy/<ns>/<policy>
      and:
        - succeeds: >-
            get() { kubectl -n <ns> exec $1 -- wget -q -T 2 -O - $(kubectl -n <ns> get pod $2 -o jsonpath='{.status.podIP}'); };
            get <app> <db> && get <free> <other> && ! get <app> <other>
  names:
    en: They can still resolve names, so that `http://<db>` answers.
    es: Siguen pudiendo resolver nombres, de modo que `http://<db>` responde.
    check:
      like: { target: networkpolicy/<ns>/<policy>, has: { spec: { policyTypes: [Egress] } } }
      and: [{ reach: { from: pod/<ns>/<app>, to: "http://<db>/" } }]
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
    EOF
alsoWrong: { "port: 53": "port: 54" }
