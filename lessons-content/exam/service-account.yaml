title: { en: ServiceAccounts and their tokens, es: ServiceAccounts y sus tokens }
certs: [CKAD/service-accounts]
weight: 5
study: [first-role, after-an-hour]
skills: [service-accounts]
namespace: <ns>
setup: |
  for name in <account> <second> <third>; do k create serviceaccount $name; done
  k create role <role> --verb=list --resource=pods
  k create role <otherRole> --verb=list --resource=services
  k create rolebinding <role> --role=<role> --serviceaccount=<ns>:<account>
  k create rolebinding <otherRole> --role=<otherRole> --serviceaccount=<ns>:<second>
  for name in <app> <other>; do k create deployment $name --image=nginx:1.27; done
goals:
  account:
    en: One ServiceAccount here may list pods. Make the Deployment `<app>` run as that one.
    es: Aquí hay una ServiceAccount que puede listar pods. Haz que el Deployment `<app>` corra con ella.
    check: { like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { serviceAccountName: <account> } } } } } }
  token:
    en: Write a valid token of that ServiceAccount to `/opt/token`.
    es: Escribe un token válido de esa ServiceAccount en `/opt/token`.
    check:
      succeeds: >-
        echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: '$(cat /opt/token)'}}" |
        kubectl create -f - -o jsonpath='{.status.user.username}' | grep -qx system:serviceaccount:<ns>:<account>
  none:
    en: The pods of the Deployment `<other>` must have no token mounted.
    es: Los pods del Deployment `<other>` no deben tener ningún token montado.
    check:
      like: { target: deployment/<ns>/<other>, ready: true }
      and: [{ succeeds: kubectl -n <ns> exec deployment/<other> -- test ! -e /var/run/secrets/kubernetes.io/serviceaccount/token }]
solutions:
  - |
    kubectl -n <ns> describe roles,rolebindings
    kubectl -n <ns> set serviceaccount deployment <app> <account>
    kubectl -n <ns> create token <account> --duration=24h > /opt/token
    kubectl -n <ns> patch deployment <other> -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
alsoRight: { " --duration=24h": "" }
alsoWrong: { token <account>: token <second> }
