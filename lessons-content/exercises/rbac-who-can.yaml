title: { en: "Who could have done it?", es: "¿Quién pudo hacerlo?" }
skills: [rbac]
study: [first-role]
minutes: 3
find: [<first>, <second>]
draw: { kind other: [pods, services, configmaps, secrets] }
settle: 1s
setup: |
  grant() {
    k create serviceaccount $1
    kubectl -n $5 create role $2 --verb="$3" --resource=$4
    kubectl -n $5 create rolebinding $2 --role=$2 --serviceaccount=default:$1
  }
  grant <first> <one> list,delete <kind> default
  grant <second> <two> '*' <kind>,<other> default
  grant <third> <three> get,list,update <kind> default
  grant <fourth> <four> list,delete <other> default
  grant <fifth> <five> list,delete <kind> kube-public
picture: [control-plane]
text:
  en: Last night, some program deleted `<kind>` in the namespace `default`. Each program has its own ServiceAccount there. Find out which of them have the right to do that.
  es: Anoche, algún programa borró `<kind>` en el namespace `default`. Cada programa tiene allí su propia ServiceAccount. Averigua cuáles tienen permiso para hacerlo.
goals:
  written:
    en: "`answer.txt` names the accounts that have that right, and no other."
    es: Que `answer.txt` nombre las cuentas con ese permiso, y ninguna más.
    check: { answer: { path: /root/answer.txt, names: [<first>, <second>] }, stableFor: 0s }
hints:
  - en: "`kubectl get serviceaccounts` lists them. The API server can tell you what each one may do."
    es: "`kubectl get serviceaccounts` las lista. El API server puede decirte qué puede hacer cada una."
  - en: Ask `kubectl auth can-i`, with `--as=system:serviceaccount:default:NAME`. Write the names with `echo` and `> answer.txt`.
    es: Pregunta con `kubectl auth can-i` y `--as=system:serviceaccount:default:NOMBRE`. Escribe los nombres con `echo` y `> answer.txt`.
solutions:
  - |
    kubectl get serviceaccounts
    kubectl auth can-i delete <kind> --as=system:serviceaccount:default:<first>
    kubectl auth can-i delete <kind> --as=system:serviceaccount:default:<second>
    echo <first> <second> > answer.txt
alsoWrong: { "echo <first> <second>": "echo <first>" }
note:
  en: The Role of `<second>` does not name `delete`, but its `*` stands for every verb. `auth can-i` adds up all Roles, so it is safer than reading them.
  es: El Role de `<second>` no nombra `delete`, pero su `*` vale por todos los verbos. `auth can-i` suma todos los Roles, así que es más fiable que leerlos.
