title: { en: "Who are you, and what may you do?", es: ¿Quién eres y qué puedes hacer? }
skills: [certificates]
study: [hand-api-server]
draw: { ca: [pki/ca, pki/ca, pki/etcd/ca], group: ["kubeadm:cluster-admins", "<team>"] }
settle: 0s
setup: |
  ssh cp-1 'cd /etc/kubernetes; openssl genrsa -out /tmp/<user>.key 2048; openssl req -new -key /tmp/<user>.key -subj /CN=<user>/O=<group> | openssl x509 -req -CA <ca>.crt -CAkey <ca>.key -days 30 -out /tmp/<user>.crt'
  scp cp-1:/tmp/<user>.crt cp-1:/tmp/<user>.key .
  kubectl config set-credentials <user> --client-certificate=<user>.crt --client-key=<user>.key --embed-certs
picture: [kubectl, api-server]
text:
  en: A client certificate says `CN=<user>, O=<group>`, and is signed with `/etc/kubernetes/<ca>.key`. The cluster has only the role bindings that kubeadm creates. What happens when you list the nodes with it?
  es: Un certificado de cliente dice `CN=<user>, O=<group>` y está firmado con `/etc/kubernetes/<ca>.key`. El clúster solo tiene los role bindings que crea kubeadm. ¿Qué pasa si listas los nodos con él?
options:
  listed: { en: The API server lists the nodes, es: El API server lista los nodos, shows: "control-plane" }
  forbidden: { en: "`Forbidden`: the user lacks the right", es: "`Forbidden`: el usuario no tiene permiso", shows: "(Forbidden)" }
  unknown: { en: "`Unauthorized`: the user is not recognized", es: "`Unauthorized`: no se reconoce al usuario", shows: "You must be logged in" }
run:
  - kubectl --user <user> get nodes
hints:
  - { en: "The API server trusts the CA in its `--client-ca-file`. `O` is the user's group, and kubeadm gives its own admin group all rights.", es: "El API server confía en la CA de su `--client-ca-file`. `O` es el grupo del usuario, y kubeadm da todos los permisos a su propio grupo de administradores." }
note:
  en: The signature decides whether the API server believes the names; etcd's CA does not count there. Only then does RBAC look for the rights of that user and group.
  es: La firma decide si el API server cree los nombres; la CA de etcd no vale ahí. Solo después busca RBAC los permisos de ese usuario y ese grupo.
