title: { en: Where does the right count?, es: ¿Dónde vale el permiso? }
skills: [rbac]
study: [first-role]
draw: { where: [default, "<ns>"], home: [default, default, "<ns>"] }
settle: 1s
setup: |
  kubectl create namespace <ns>
  for namespace in default <ns>; do kubectl -n $namespace create serviceaccount <account>; done
  kubectl -n <where> create role <role> --verb=list --resource=pods
  kubectl -n <where> create rolebinding <role> --role=<role> --serviceaccount=<home>:<account>
picture: [control-plane]
text:
  en: The namespaces `default` and `<ns>` each have a ServiceAccount `<account>`. A Role in `<where>` allows listing pods, and a RoleBinding there gives it to `<home>:<account>`. Where may `default:<account>` list pods?
  es: Los namespaces `default` y `<ns>` tienen cada uno una ServiceAccount `<account>`. Un Role de `<where>` permite listar pods, y allí un RoleBinding se lo da a `<home>:<account>`. ¿Dónde puede listar pods `default:<account>`?
options:
  own: { en: "Only in `default`", es: "Solo en `default`", shows: "default=yes <ns>=no" }
  other: { en: "Only in `<ns>`", es: "Solo en `<ns>`", shows: "default=no <ns>=yes" }
  both: { en: In both of them, es: En los dos, shows: "default=yes <ns>=yes" }
  neither: { en: In neither of them, es: En ninguno, shows: "default=no <ns>=no" }
run:
  - ASK="kubectl auth can-i list pods --as=system:serviceaccount:default:<account>"
  - echo default=$($ASK -n default) <ns>=$($ASK -n <ns>)
hints:
  - en: There are two questions. Whom exactly does the RoleBinding name, and in which namespace is it?
    es: Son dos preguntas. ¿A quién nombra exactamente el RoleBinding, y en qué namespace está?
note:
  en: A RoleBinding grants rights in its own namespace, also to a ServiceAccount from another one. Two ServiceAccounts with the same name in different namespaces share nothing.
  es: Un RoleBinding da permisos en su propio namespace, también a una ServiceAccount de otro. Dos ServiceAccounts con el mismo nombre en distintos namespaces no comparten nada.
