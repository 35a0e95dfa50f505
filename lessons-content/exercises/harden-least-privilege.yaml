title: { en: One Secret and no more, es: Un Secret y nada más }
skills: [rbac]
study: [rbac-forbidden]
hardening: 3
minutes: 3
find: [<binding>]
draw: { wide: [cluster-admin, admin, edit] }
namespace: <ns>
settle: 2s
setup: |
  k create serviceaccount <account>
  for name in <secret> <other>; do k create secret generic $name --from-literal=password=$name; done
  kubectl create clusterrolebinding <binding> --clusterrole=<wide> --serviceaccount=<ns>:<account>
text:
  en: The ServiceAccount `<account>` of the namespace `<ns>` was given wide rights in the whole cluster. Its program only gets the Secret `<secret>` of that namespace. A rule can name single objects in `resourceNames` (`--resource-name`).
  es: La ServiceAccount `<account>` del namespace `<ns>` recibió amplios permisos en todo el clúster. Su programa solo hace get del Secret `<secret>` de ese namespace. Una regla puede nombrar objetos concretos en `resourceNames` (`--resource-name`).
goals:
  least:
    en: "`<account>` may `get` the Secret `<secret>`, and has no other rights of its own."
    es: Que `<account>` pueda hacer `get` del Secret `<secret>` y no tenga ningún otro permiso propio.
    check:
      canI: { as: "system:serviceaccount:<ns>:<account>", verb: list, resource: secrets, namespace: <ns>, allowed: false }
      and:
        - rights:
            as: "system:serviceaccount:<ns>:<account>"
            exactly: [{ namespace: <ns>, verbs: [get], resources: [secrets], names: [<secret>] }]
      stableFor: 1s
hints:
  - en: RBAC has no rule that denies, so the wide binding must go. `-o wide` shows the subjects of the ClusterRoleBindings.
    es: RBAC no tiene reglas que denieguen, así que el binding amplio debe desaparecer. `-o wide` muestra los sujetos de los ClusterRoleBindings.
  - en: "`create role` takes `--resource-name`. Give that Role with a RoleBinding, and test it with `auth can-i --list`."
    es: "`create role` acepta `--resource-name`. Da ese Role con un RoleBinding, y compruébalo con `auth can-i --list`."
solutions:
  - |
    kubectl get clusterrolebindings -o wide | grep <account>
    kubectl delete clusterrolebinding <binding>
    kubectl -n <ns> create role one-secret --verb=get --resource=secrets --resource-name=<secret>
    kubectl -n <ns> create rolebinding one-secret --role=one-secret --serviceaccount=<ns>:<account>
alsoWrong: { " --resource-name=<secret>": "" }
note:
  en: Rights only add up, so a narrow Role does nothing beside a wide one. Do not add `list`, because a list of Secrets contains their data.
  es: Los permisos solo se suman, así que un Role estrecho no sirve junto a uno amplio. No añadas `list`, porque una lista de Secrets contiene sus datos.
