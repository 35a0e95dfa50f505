title: { en: No token where none is needed, es: Sin token donde no hace falta }
skills: [service-accounts]
study: [after-an-hour]
hardening: 1
minutes: 2
settle: 6s
setup: |
  k create serviceaccount <account>
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o json | jq '.spec.template.spec.serviceAccountName = "<account>"' | k create -f -
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` runs as the ServiceAccount `<account>`, and never calls the API. An intruder would still find a token in its pod. The field `automountServiceAccountToken` decides that.
  es: El Deployment `<app>` corre con la ServiceAccount `<account>` y nunca llama a la API. Aun así, un intruso encontraría un token en su pod. Eso lo decide el campo `automountServiceAccountToken`.
goals:
  account:
    en: New pods of the ServiceAccount `<account>` get no token, unless they ask for one.
    es: Que los pods nuevos de la ServiceAccount `<account>` no reciban token, salvo que lo pidan.
    check: { like: { target: serviceaccount/<account>, has: { automountServiceAccountToken: false } }, stableFor: 1s }
  pod:
    en: The pod of `<app>` is Ready, and has no token.
    es: El pod de `<app>` listo y sin token.
    check:
      like: { target: deployment/<app>, ready: true }
      and: [{ succeeds: kubectl exec deployment/<app> -- test ! -e /var/run/secrets/kubernetes.io/serviceaccount/token }]
      stableFor: 1s
hints:
  - en: A ServiceAccount has that field at its top level, beside `metadata`. It is true when it is absent.
    es: Una ServiceAccount tiene ese campo en el primer nivel, junto a `metadata`. Si falta, vale true.
  - en: The token is added when a pod is created. Replace the pod after the change, with `rollout restart`.
    es: El token se añade al crear el pod. Después del cambio, reemplaza el pod con `rollout restart`.
solutions:
  - |
    kubectl patch serviceaccount <account> -p 'automountServiceAccountToken: false'
    kubectl rollout restart deployment <app>
alsoWrong: { kubectl rollout restart: kubectl get }
note:
  en: The ServiceAccount sets the default, and the same field in a pod overrides it. Pods that already run keep their token.
  es: La ServiceAccount fija el valor por defecto, y el mismo campo en un pod lo anula. Los pods que ya corren conservan su token.
