title: { en: More rights than it needs, es: Más permisos de los necesarios }
skills: [rbac]
study: [first-role]
minutes: 2
find: [<third>]
draw: { kind: [pods, services, configmaps] }
settle: 1s
setup: |
  for account in <account> <other>; do k create serviceaccount $account; done
  k create role <reader> --verb=get,list --resource=<kind>
  k create role <keeper> --verb=get,list --resource=secrets
  k create rolebinding <first> --role=<reader> --serviceaccount=default:<account>
  k create rolebinding <second> --role=<keeper> --serviceaccount=default:<other>
breaks: k create rolebinding <third> --role=<keeper> --serviceaccount=default:<account>
picture: [control-plane]
text:
  en: The ServiceAccount `<account>` only needs to list `<kind>`, but it can read Secrets too. The ServiceAccount `<other>` does need the Secrets.
  es: La ServiceAccount `<account>` solo necesita listar `<kind>`, pero también puede leer Secrets. La ServiceAccount `<other>` sí necesita los Secrets.
goals:
  limited:
    en: "`<account>` cannot read Secrets, and both accounts keep what they need."
    es: Que `<account>` no pueda leer Secrets, y las dos cuentas conserven lo que necesitan.
    check:
      canI: { as: "system:serviceaccount:default:<account>", verb: get, resource: secrets, allowed: false }
      and:
        - rights: { as: "system:serviceaccount:default:<account>", about: [secrets], only: [] }
        - canI: { as: "system:serviceaccount:default:<account>", verb: list, resource: <kind> }
        - canI: { as: "system:serviceaccount:default:<other>", verb: get, resource: secrets }
        - canI: { as: "system:serviceaccount:default:<other>", verb: list, resource: secrets }
      stableFor: 1s
hints:
  - en: No rule can forbid something, so find what grants it. `kubectl get rolebindings -o wide` shows who has which Role.
    es: Ninguna regla puede prohibir algo, así que busca qué lo permite. `kubectl get rolebindings -o wide` muestra quién tiene cada Role.
  - en: "`kubectl describe roles` shows which Role allows Secrets. Delete only the RoleBinding that gives it to `<account>`."
    es: "`kubectl describe roles` muestra qué Role permite leer Secrets. Borra solo el RoleBinding que se lo da a `<account>`."
solutions:
  - |
    kubectl get rolebindings -o wide
    kubectl delete rolebinding <third>
decoys:
  - kubectl delete role <keeper>
note:
  en: The rights of all RoleBindings add up. To take a right from one account, remove its binding. A change to the Role affects everybody who has it.
  es: Los permisos de todos los RoleBindings se suman. Para quitarle uno a una cuenta, borra su RoleBinding. Un cambio en el Role afecta a todos los que lo tienen.
