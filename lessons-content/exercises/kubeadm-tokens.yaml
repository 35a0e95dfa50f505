title: { en: A token in the wrong hands, es: Un token en malas manos }
skills: [kubeadm]
study: [cannot-join]
minutes: 2
find: [<leaked>]
draw: { leaked kept: [k3x9qa, m7p2zd, t5w8rb, h4n6yc] }
settle: 1s
setup: |
  ssh cp-1 kubeadm token create <leaked>.5f1c0e7a9b3d2468 --description wiki
  ssh cp-1 kubeadm token create <kept>.8d2b6a4c1e0f3579 --description autoscaler
picture: [api-server, nodes]
text:
  en: The bootstrap token with the description `wiki` was published by mistake. The control plane is `cp-1`. There, `kubeadm token list` and `kubeadm token delete` manage the tokens.
  es: El bootstrap token con la descripción `wiki` se publicó por error. El control plane es `cp-1`. Allí, `kubeadm token list` y `kubeadm token delete` gestionan los tokens.
goals:
  revoked:
    en: The token `wiki` is gone, and that of the `autoscaler` still exists.
    es: Borrar el token `wiki`, y conservar el del `autoscaler`.
    check:
      succeeds: kubectl -n kube-system get secrets > /tmp/tokens && grep -q <kept> /tmp/tokens && ! grep -q <leaked> /tmp/tokens
      stableFor: 1s
  command:
    en: "`/opt/join` on `laptop` holds a whole join command, with a new token."
    es: Un comando de unión completo, con un token nuevo, en `/opt/join` de `laptop`.
    check:
      succeeds: >-
        grep -q 'kubeadm join .*:6443' /opt/join && grep -q sha256 /opt/join && ! grep -qE '<leaked>|<kept>' /opt/join &&
        token=$(grep -oE '[a-z0-9]{6}\.[a-z0-9]{16}' /opt/join) && ssh cp-1 kubeadm token list | grep -qF $token
      stableFor: 1s
hints:
  - { en: "On `cp-1`, `kubeadm token` can `list`, `delete` and `create`.", es: "En `cp-1`, `kubeadm token` tiene `list`, `delete` y `create`." }
  - { en: "`create` has a flag that prints the whole command; see its `--help`.", es: "`create` tiene un flag que muestra el comando completo; mira su `--help`." }
solutions:
  - |
    ssh cp-1 kubeadm token list
    ssh cp-1 kubeadm token delete <leaked>
    ssh cp-1 kubeadm token create --print-join-command > /opt/join
alsoWrong: { " --print-join-command": "" }
note:
  en: Whoever has a valid token can add a node. Deleting it does not remove the nodes that have already used it, so check the list of nodes too.
  es: Quien tenga un token válido puede añadir un nodo. Borrarlo no quita los nodos que ya lo usaron, así que revisa también la lista de nodos.
