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
      succeeds: |
        token=$(cat /opt/token) || missing /opt/token
        seen=$(echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: '$token'}}" |
          kubectl create -f - -o jsonpath='{.status.user.username}')
        [ -n "$seen" ] ||
          found "The API server does not accept the token in /opt/token, which begins with %s." \
            "El API server no acepta el token de /opt/token, que empieza por %s." "${token:0:20}"
        echo "$seen" | grep -qx system:serviceaccount:<ns>:<account> ||
          found "The token belongs to %s, not to <account> in <ns>." "El token es de %s, no de <account> en <ns>." "$seen"
  none:
    en: The pods of the Deployment `<other>` must have no token mounted.
    es: Los pods del Deployment `<other>` no deben tener ningún token montado.
    check:
      like: { target: deployment/<ns>/<other>, ready: true }
      and:
        - succeeds: |
            kubectl -n <ns> exec deployment/<other> -- test ! -e /var/run/secrets/kubernetes.io/serviceaccount/token ||
              found "The running pod of the Deployment <other> still has a token in /var/run/secrets/kubernetes.io/serviceaccount." \
                "El pod en marcha del Deployment <other> todavía tiene un token en /var/run/secrets/kubernetes.io/serviceaccount."
solutions:
  - |
    kubectl -n <ns> describe roles,rolebindings
    kubectl -n <ns> set serviceaccount deployment <app> <account>
    kubectl -n <ns> create token <account> --duration=24h > /opt/token
    kubectl -n <ns> patch deployment <other> -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
alsoRight: { " --duration=24h": "" }
alsoWrong: { token <account>: token <second> }
