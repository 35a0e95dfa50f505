title: { en: "A Role, a binding, and no right", es: "Un Role, un RoleBinding y ningún permiso" }
skills: [rbac]
study: [first-role]
minutes: 2
find: [<name>, <role>]
draw:
  kind: [pods, services, configmaps]
  binding:
    - --role=<role> --serviceaccount=kube-system:<account>
    - --role=<role> --serviceaccount=default:<account>s
    - --role=<role>-reader --serviceaccount=default:<account>
settle: 1s
setup: |
  k create serviceaccount <account>
  k create role <role> --verb=get,list --resource=<kind>
breaks: k create rolebinding <name> <binding>
picture: [access]
text:
  en: A colleague created a Role and a RoleBinding, so that the ServiceAccount `<account>` of `default` can read `<kind>`. Both were accepted, but its requests are forbidden. Find out why, and fix it.
  es: Un colega creó un Role y un RoleBinding para que la ServiceAccount `<account>` de `default` pueda leer `<kind>`. Los dos se aceptaron, pero sus peticiones se rechazan. Averigua por qué y arréglalo.
goals:
  granted:
    en: "`<account>` may only `get` and `list` `<kind>`, and there is one RoleBinding."
    es: Que `<account>` solo pueda hacer `get` y `list` de `<kind>`, con un único RoleBinding.
    check:
      canI: { as: "system:serviceaccount:default:<account>", verb: list, resource: <kind> }
      and:
        - rights: { as: "system:serviceaccount:default:<account>", exactly: [{ namespace: default, verbs: [get, list], resources: [<kind>] }] }
        - objects: { kind: rolebindings, count: 1 }
      stableFor: 1s
hints:
  - en: Read `kubectl describe rolebindings`. Does the Role that it names exist? Are the account's name and namespace right?
    es: Lee `kubectl describe rolebindings`. ¿Existe el Role que nombra? ¿Son correctos el nombre y el namespace de la cuenta?
  - en: Delete the RoleBinding. Then use `kubectl create rolebinding`, with `--role` and `--serviceaccount=NAMESPACE:NAME`.
    es: Borra el RoleBinding. Después usa `kubectl create rolebinding`, con `--role` y `--serviceaccount=NAMESPACE:NOMBRE`.
solutions:
  - |
    kubectl get roles
    kubectl describe rolebindings
    kubectl delete rolebinding <name>
    kubectl create rolebinding <name> --role=<role> --serviceaccount=default:<account>
alsoWrong: { "--role=<role>": "--clusterrole=view" }
note:
  en: Kubernetes does not check that the Role and the account in a RoleBinding exist. Test each new binding with `kubectl auth can-i`.
  es: Kubernetes no comprueba que existan el Role y la cuenta de un RoleBinding. Prueba cada uno nuevo con `kubectl auth can-i`.
