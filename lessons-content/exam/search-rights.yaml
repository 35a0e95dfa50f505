title: { en: Find who may read Secrets, es: Buscar quién puede leer Secrets }
certs: [CKA/rbac, CKAD/access-control]
weight: 6
study: [first-role, rbac-forbidden]
skills: [rbac]
draw: { stage otherStage: [dev, test, prod] }
settle: 2s
setup: |
  object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: "%s"}, %s}\n' "$@"; }
  rbac=rbac.authorization.k8s.io
  role() { object $rbac/v1 $1 $2 "$3" "rules: [{apiGroups: [''], resources: [$4], verbs: [get, list]}]"; }
  binding() { object $rbac/v1 RoleBinding $2 $1 "roleRef: {apiGroup: $rbac, kind: $3, name: $4}, subjects: [{apiGroup: $rbac, kind: User, name: $5}]"; }
  {
    role ClusterRole <wide> '' 'services, secrets'
    for team in <first> <second> <third> <fourth> <fifth>; do
      for stage in dev test prod; do
        ns=$team-$stage
        object v1 Namespace $ns '' 'spec: {}'
        resources='pods, configmaps'; support=view
        if [ $ns = <first>-<stage> ]; then resources='pods, secrets'; fi
        if [ $ns = <second>-<otherStage> ]; then support=edit; fi
        if [ $ns = <third>-<stage> ]; then support=<wide>; fi
        role Role reader $ns "$resources"
        binding $ns reader Role reader <user>
        binding $ns support ClusterRole $support <user>
        binding $ns owner ClusterRole admin $team
      done
    done
  } | kubectl create -f -
text:
  en: The user `<user>` helps the teams in many namespaces, but must not see their Secrets.
  es: El usuario `<user>` ayuda a los equipos en muchos namespaces, pero no debe ver sus Secrets.
goals:
  found:
    en: Write the namespaces in which that user may now `list` Secrets to `/opt/answer`.
    es: Escribe en `/opt/answer` los namespaces en los que ese usuario puede hacer ahora `list` de Secrets.
    check: { answer: { names: [<first>-<stage>, <second>-<otherStage>, <third>-<stage>] } }
  removed:
    en: Delete the RoleBindings that allow it, and no others.
    es: Borra los RoleBindings que lo permiten, y ningún otro.
    check:
      object: { target: rolebinding/<first>-<stage>/reader, path: metadata.name, equals: <none> }
      and:
        - object: { target: rolebinding/<second>-<otherStage>/support, path: metadata.name, equals: <none> }
        - object: { target: rolebinding/<third>-<stage>/support, path: metadata.name, equals: <none> }
        - succeeds: |
            seen=$(kubectl get rolebindings -A -o name | grep -cE '/(reader|support|owner)$')
            [ "$seen" = 42 ] ||
              found "The teams have $seen RoleBindings left, not 42: only three had to go." \
                "A los equipos les quedan $seen RoleBindings, no 42: solo sobraban tres."
solutions:
  - |
    for ns in $(kubectl get namespaces -o name | cut -d/ -f2); do if kubectl auth can-i list secrets -n $ns --as=<user> -q; then echo $ns; fi; done | tee /opt/answer
    for ns in $(cat /opt/answer); do kubectl -n $ns describe roles,rolebindings; done
    kubectl -n <first>-<stage> delete rolebinding reader
    kubectl -n <second>-<otherStage> delete rolebinding support
    kubectl -n <third>-<stage> delete rolebinding support
alsoWrong: { delete rolebinding reader: delete rolebinding reader support }
note:
  en: The name of a role does not tell what it allows. `kubectl auth can-i --as` asks the API server, whichever binding gives the right.
  es: El nombre de un rol no dice qué permite. `kubectl auth can-i --as` se lo pregunta al API server, venga el permiso del binding que venga.
