title: { en: A pod that no program starts, es: Un pod que ningún programa arranca }
skills: [kubelet]
study: [kubelet]
minutes: 2
settle: 3s
breaks: |
  ssh node-1 systemctl stop kubelet
  k run <app> --image=nginx:1.27
picture: [pod/<app>, nodes]
text:
  en: The pod `<app>` has a node, but it stays Pending, and no event says why. Find the cause, and get that same pod running.
  es: El pod `<app>` tiene nodo, pero sigue Pending y ningún evento dice por qué. Encuentra la causa y haz que corra ese mismo pod.
goals:
  running:
    en: "`<app>` is Ready on its node."
    es: "`<app>` listo en su nodo."
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { nodeName: node-1 } } }
      stableFor: 1s
hints:
  - en: The scheduler has done its part. Which program starts the containers of a pod, and on which machine?
    es: El scheduler ya hizo su parte. ¿Qué programa arranca los contenedores de un pod, y en qué máquina?
  - en: "`-o wide` shows the node. There, ask `systemctl` about the kubelet."
    es: "`-o wide` muestra el nodo. Allí, pregunta a `systemctl` por el kubelet."
solutions:
  - |
    kubectl get pod <app> -o wide
    ssh node-1 systemctl start kubelet
decoys: [ssh node-1 systemctl restart containerd]
note:
  en: Only the kubelet of its node starts a pod. When it is back, it reads the pods that are bound to the node, and catches up by itself.
  es: Solo el kubelet de su nodo arranca un pod. Cuando vuelve, lee los pods asignados al nodo y se pone al día por sí solo.
