title: { en: A pod that keeps coming back, es: Un pod que siempre vuelve }
skills: [static-pods]
study: [static-pod-typo]
minutes: 2
find: [<first>]
draw: { first second: [10-agent, 20-agent, 30-agent] }
settle: 8s
setup: |
  ssh node-1 mkdir -p /etc/kubernetes/manifests
  manifest() { k run $1 --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 "cat > /etc/kubernetes/manifests/$2.yaml"; }
  manifest <app> <first>; manifest <other> <second>
picture: [pod/<other>-node-1]
text:
  en: "`node-1` runs two static pods. `<app>-node-1` is no longer needed: remove it for good."
  es: "`node-1` ejecuta dos static pods. `<app>-node-1` ya no hace falta: quítalo para siempre."
goals:
  removed:
    en: "`<app>-node-1` and its container are gone, and `<other>-node-1` still runs."
    es: Que desaparezcan `<app>-node-1` y su contenedor, y `<other>-node-1` siga en marcha.
    check:
      containers: { pods: default/<app>-, count: 0 }
      and:
        - containers: { pods: default/<other>-, count: 1 }
        - process: { process: node-1/kubelet }
        - object: { target: pod/<app>-node-1, path: metadata.name, equals: <none> }
      stableFor: 2s
hints:
  - { en: The API has only a copy of a static pod. The original is a file on its node., es: La API solo tiene una copia de un static pod. El original es un archivo de su nodo. }
  - { en: "Search `/etc/kubernetes/manifests` for the pod's name with `grep`, and move that file elsewhere.", es: "Busca el nombre del pod en `/etc/kubernetes/manifests` con `grep`, y mueve ese archivo a otro sitio." }
solutions:
  - |
    ssh node-1 grep -rl <app> /etc/kubernetes/manifests
    ssh node-1 mv /etc/kubernetes/manifests/<first>.yaml /root
decoys: [kubectl delete pod <app>-node-1]
note:
  en: A static pod runs as long as its file is in the directory. `kubectl delete` removes only its mirror in the API, and the container does not even restart.
  es: Un static pod corre mientras su archivo esté en el directorio. `kubectl delete` solo borra su mirror pod en la API, y el contenedor ni siquiera se reinicia.
