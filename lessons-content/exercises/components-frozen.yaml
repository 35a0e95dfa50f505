title: { en: One component stands still, es: Un componente se detiene }
skills: [components]
study: [press-enter]
draw: { component: [kube-scheduler, kube-controller-manager, kubelet, kube-proxy] }
settle: 0s
setup: |
  echo 'for machine in cp-1 node-1; do ssh $machine "pkill -STOP -x ${1:0:15}"; done; true' > freeze.sh
picture: [api-server, deployment/<app>]
text:
  en: "`freeze.sh` makes a program stand still on all machines. You freeze `<component>`, and create a Deployment with one pod. How far does that pod get?"
  es: "`freeze.sh` congela un programa en todas las máquinas. Congelas `<component>` y creas un Deployment con un pod. ¿Hasta dónde llega ese pod?"
options:
  missing: { en: It is not even created, es: Ni siquiera se crea, shows: "status= node=;" }
  unplaced: { en: "It is created, but gets no node", es: "Se crea, pero no recibe nodo", shows: "status=Pending node=;" }
  unstarted: { en: "It gets a node, but does not start", es: "Recibe nodo, pero no arranca", shows: "status=Pending node=node-1;" }
  running: { en: "It gets a node, and runs there", es: Recibe nodo y corre en él, shows: "status=Running" }
run:
  - bash freeze.sh <component>
  - kubectl create deployment <app> --image=nginx:1.27; sleep 8
  - kubectl get pods -o jsonpath='status={.items[*].status.phase} node={.items[*].spec.nodeName};{"\n"}'
hints:
  - { en: "The order is Deployment, ReplicaSet, pod, node, container. Which of these steps is the work of `<component>`?", es: "El orden es Deployment, ReplicaSet, pod, nodo, contenedor. ¿Cuál de esos pasos es trabajo de `<component>`?" }
note:
  en: The controller manager creates the pod, the scheduler picks its node, and the kubelet starts it. kube-proxy has no part in that; it only serves Services.
  es: El controller manager crea el pod, el scheduler elige su nodo y el kubelet lo arranca. kube-proxy no interviene; solo se ocupa de los Services.
