title: { en: Pods without an address, es: Pods sin dirección }
skills: [pod-network]
study: [lost-network]
minutes: 3
find: [<wrong>]
draw: { wrong: [brigde, bridged, linux-bridge] }
settle: 6s
breaks: |
  ssh node-1 sed -i /type/s/bridge/<wrong>/ /etc/cni/net.d/10-bridge.conflist
  k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [deployment/<app>, nodes]
text:
  en: The pods of the Deployment `<app>` have a node, but stay in `ContainerCreating`. Find out why, and repair it on that machine.
  es: Los pods del Deployment `<app>` tienen nodo, pero siguen en `ContainerCreating`. Averigua por qué y arréglalo en esa máquina.
goals:
  started:
    en: Both pods are Ready on `node-1`, each with its own address.
    es: Los dos pods listos en `node-1`, cada uno con su propia dirección.
    check:
      podsReady: { selector: app=<app>, count: 2, of: deployment/<app> }
      and:
        - containers: { pods: default/<app>-, host: node-1, count: 2 }
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { hostNetwork: false } } } } }
      stableFor: 1s
hints:
  - { en: The events of a pod say what the runtime could not find., es: Los eventos de un pod dicen qué no encontró el runtime. }
  - { en: Each `type` in the file in `/etc/cni/net.d` must be the name of a program in `/opt/cni/bin`., es: Cada `type` del archivo de `/etc/cni/net.d` debe ser el nombre de un programa de `/opt/cni/bin`. }
solutions:
  - |
    ssh node-1 ls /opt/cni/bin
    ssh node-1 sed -i s/<wrong>/bridge/ /etc/cni/net.d/10-bridge.conflist
decoys: [kubectl delete pods -l app=<app>]
note:
  en: The CNI configuration named the plugin `<wrong>` instead of `bridge`, and the runtime found no such program. The kubelet retries, so the pods start once the file is right.
  es: La configuración CNI nombraba el plugin `<wrong>` en vez de `bridge`, y el runtime no encontraba ese programa. El kubelet reintenta, así que los pods arrancan en cuanto el archivo está bien.
