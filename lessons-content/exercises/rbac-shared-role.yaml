title: { en: One more right for one of two, es: Un permiso más para una de las dos }
skills: [rbac]
study: [first-role]
minutes: 2
draw: { kind: [pods, services, configmaps], verb: [create, delete, patch] }
settle: 1s
setup: |
  for account in <account> <other>; do k create serviceaccount $account; done
  cat > <role>.yaml <<EOF
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: <role>
  rules:
  - apiGroups: [""]
    resources: [<kind>]
    verbs: [get, list]
  EOF
  k apply -f <role>.yaml
  for account in <account> <other>; do k create rolebinding $account --role=<role> --serviceaccount=default:$account; done
picture: [access]
text:
  en: The ServiceAccount `<account>` can read `<kind>`, through the Role in `<role>.yaml`. From now on it also has to `<verb>` them. No other account may gain or lose a right.
  es: La ServiceAccount `<account>` puede leer `<kind>`, gracias al Role de `<role>.yaml`. A partir de ahora también necesita hacer `<verb>` de ellos. Ninguna otra cuenta debe ganar ni perder permisos.
goals:
  granted:
    en: "`<account>` gains only the right to `<verb>`, and nobody else's rights change."
    es: Que `<account>` gane solo el permiso `<verb>`, y las demás cuentas, ninguno.
    check:
      canI: { as: "system:serviceaccount:default:<account>", verb: <verb>, resource: <kind> }
      and:
        - rights: { as: "system:serviceaccount:default:<account>", exactly: [{ namespace: default, verbs: [get, list, <verb>], resources: [<kind>] }] }
        - rights: { as: "system:serviceaccount:default:<other>", exactly: [{ namespace: default, verbs: [get, list], resources: [<kind>] }] }
      stableFor: 1s
hints:
  - en: Before you change a Role, see who else has it, with `kubectl get rolebindings -o wide`.
    es: Antes de cambiar un Role, mira quién más lo tiene, con `kubectl get rolebindings -o wide`.
  - en: Rights add up. Leave that Role as it was, and give the account a second one, with `kubectl create role` and `kubectl create rolebinding`.
    es: Los permisos se suman. Deja ese Role como estaba y da a la cuenta un segundo, con `kubectl create role` y `kubectl create rolebinding`.
solutions:
  - |
    kubectl get rolebindings -o wide
    kubectl create role <verb>-<kind> --verb=<verb> --resource=<kind>
    kubectl create rolebinding <account>-<verb> --role=<verb>-<kind> --serviceaccount=default:<account>
decoys:
  - sed -i 's/get, list/get, list, <verb>/' <role>.yaml; kubectl apply -f <role>.yaml
shortCuts: { withoutFile: right }
note:
  en: "`<other>` has the same Role, and would have gained the right too. An account can have many RoleBindings, and their rights add up."
  es: "`<other>` tiene el mismo Role, y también habría ganado el permiso. Una cuenta puede tener muchos RoleBindings, y sus permisos se suman."
