title: { en: A right in another namespace, es: Un permiso en otro namespace }
skills: [rbac]
study: [first-role]
minutes: 2
draw: { kind: [configmaps, services, pods], verb: [create, delete, patch] }
settle: 1s
setup: |
  kubectl create namespace <ns>
  k create serviceaccount <account>
picture: [access]
text:
  en: A program with the ServiceAccount `<account>` of the namespace `default` has work to do in the namespace `<ns>`.
  es: Un programa con la ServiceAccount `<account>` del namespace `default` tiene trabajo en el namespace `<ns>`.
goals:
  granted:
    en: "`<account>` may `list` and `<verb>` `<kind>` in `<ns>`, and no more."
    es: Que `<account>` solo pueda hacer `list` y `<verb>` de `<kind>` en `<ns>`.
    check:
      canI: { as: "system:serviceaccount:default:<account>", verb: <verb>, resource: <kind>, namespace: <ns> }
      and:
        - rights: { as: "system:serviceaccount:default:<account>", exactly: [{ namespace: <ns>, verbs: [list, <verb>], resources: [<kind>] }] }
      stableFor: 1s
hints:
  - en: You need a Role and a RoleBinding, both in the namespace where the right should count.
    es: Necesitas un Role y un RoleBinding, los dos en el namespace donde debe valer el permiso.
  - en: "`kubectl create role` takes `--verb` and `--resource`. `kubectl create rolebinding` takes `--role` and `--serviceaccount=NAMESPACE:NAME`."
    es: "`kubectl create role` lleva `--verb` y `--resource`. `kubectl create rolebinding` lleva `--role` y `--serviceaccount=NAMESPACE:NOMBRE`."
solutions:
  - |
    kubectl -n <ns> create role <account> --verb=list,<verb> --resource=<kind>
    kubectl -n <ns> create rolebinding <account> --role=<account> --serviceaccount=default:<account>
alsoWrong: { "=default:": "=<ns>:" }
note:
  en: "`-n` says where the right counts. The namespace in `--serviceaccount` says whose it is, and the two may differ."
  es: "`-n` dice dónde vale el permiso. El namespace de `--serviceaccount` dice de quién es, y pueden ser distintos."
