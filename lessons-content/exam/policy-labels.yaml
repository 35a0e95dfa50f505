title: { en: Meet existing NetworkPolicies, es: Cumplir las NetworkPolicies existentes }
certs: [CKAD/network-policies, CKA/network-policies]
weight: 4
study: [first-policy, too-open]
skills: [network-policies]
cluster: "{ workers: 1, addons: { calico: true } }"
namespace: <ns>
setup: |
  for pair in <app>:<key> <other>:<otherKey>; do
    app=${pair%:*}
    k run $app --image=nginx:1.27 --labels=app=$app; k expose pod $app --port=80
    echo "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $app}, spec: {podSelector: {matchLabels: {app: $app}},
      ingress: [{from: [{podSelector: {matchLabels: {${pair#*:}: granted}}}]}]}}" | k create -f -
  done
  k create deployment <client> --image=busybox:1.37 -- sleep infinity
text:
  en: Do not create, change or delete any NetworkPolicy.
  es: No crees, cambies ni borres ninguna NetworkPolicy.
goals:
  allowed:
    en: Change the Deployment `<client>` so that its pods can reach `http://<app>`, but still not `http://<other>`.
    es: Modifica el Deployment `<client>` para que sus pods lleguen a `http://<app>`, pero sigan sin llegar a `http://<other>`.
    check:
      like: { target: deployment/<ns>/<client>, ready: true, has: { spec: { template: { metadata: { labels: { <key>: granted } } } } } }
      and:
        - objects: { kind: networkpolicies, namespace: "", names: [<app>, <other>] }
        - objects: { kind: networkpolicies, namespace: <ns>, where: { metadata: { generation: 1 } }, count: 2 }
        - succeeds: |
            get() { kubectl -n <ns> exec deployment/<client> -- wget -q -T 2 -O - http://$1; }
            get <app> ||
              found "The pods of <client> do not reach http://<app>: %s." "Los pods de <client> no llegan a http://<app>: %s."
            ! get <other> ||
              found "The pods of <client> now also reach http://<other>." "Los pods de <client> ahora también llegan a http://<other>."
solutions:
  - |
    kubectl -n <ns> describe networkpolicies
    kubectl -n <ns> patch deployment <client> -p '{"spec":{"template":{"metadata":{"labels":{"<key>":"granted"}}}}}'
alsoWrong: { '"granted"': '"granted","<otherKey>":"granted"' }
decoys: [kubectl -n <ns> delete networkpolicy <app>]
