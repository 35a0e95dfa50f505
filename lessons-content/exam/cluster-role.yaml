title: { en: ClusterRoles for a user, es: ClusterRoles para un usuario }
certs: [CKA/rbac, CKAD/access-control]
weight: 6
study: [first-role, rbac-forbidden]
skills: [rbac]
draw: { kind: [deployments, statefulsets, daemonsets], wide: [nodes, persistentvolumes] }
namespace: <ns>
goals:
  role:
    en: Create the ClusterRole `<role>`, which allows only `create` and `delete` on `<kind>`.
    es: Crea el ClusterRole `<role>`, que solo permite `create` y `delete` sobre `<kind>`.
    check:
      like:
        target: clusterrole/<role>
        has: { rules: { $only: [{ apiGroups: [apps], resources: { $only: [<kind>] }, verbs: { $not: [{ $not: { $any: [create, delete] } }] } }] } }
      and:
        - like: { target: clusterrole/<role>, has: { rules: [{ verbs: [create] }, { verbs: [delete] }] } }
  local:
    en: Give it to the user `<user>` in this namespace, and in no other.
    es: Dáselo al usuario `<user>` en este namespace, y en ningún otro.
    check:
      canI: { as: <user>, verb: delete, resource: <kind>.apps, namespace: <ns> }
      and: [{ canI: { as: <user>, verb: delete, resource: <kind>.apps, namespace: default, allowed: false } }]
  wide:
    en: Also allow that user to `list`, but not to change, the cluster’s `<wide>`.
    es: Permite además que ese usuario haga `list` de los `<wide>` del clúster, pero no que los cambie.
    check:
      canI: { as: <user>, verb: list, resource: <wide>, namespace: "" }
      and:
        - canI: { as: <user>, verb: patch, resource: <wide>, namespace: "", allowed: false }
        - canI: { as: <user>, verb: delete, resource: <wide>, namespace: "", allowed: false }
solutions:
  - |
    kubectl create clusterrole <role> --verb=create,delete --resource=<kind>
    kubectl -n <ns> create rolebinding <role> --clusterrole=<role> --user=<user>
    kubectl create clusterrole list-<wide> --verb=list --resource=<wide>
    kubectl create clusterrolebinding list-<wide> --clusterrole=list-<wide> --user=<user>
alsoWrong:
  "-n <ns> create rolebinding": create clusterrolebinding
  "create clusterrolebinding": -n <ns> create rolebinding
note:
  en: A RoleBinding limits a ClusterRole to its namespace. Objects without a namespace need a ClusterRoleBinding.
  es: Un RoleBinding limita un ClusterRole a su namespace. Los objetos sin namespace necesitan un ClusterRoleBinding.
