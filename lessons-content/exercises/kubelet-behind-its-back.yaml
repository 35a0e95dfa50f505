title: { en: Stopped with crictl, es: Detenido con crictl }
skills: [kubelet]
study: [kubelet]
draw: { action: ["stop $(crictl ps", "stopp $(crictl pods"] }
settle: 10s
setup: kubectl run <app> --image=nginx:1.27
picture: [pod/<app>, nodes]
text:
  en: The pod `<app>` runs on `node-1`, and has no Deployment. On that node, you run `crictl <action> -q --name <app>)`. `stop` stops a container, and `stopp` a sandbox. What is true of the pod 20 seconds later?
  es: El pod `<app>` corre en `node-1` y no tiene Deployment. En ese nodo ejecutas `crictl <action> -q --name <app>)`. `stop` detiene un contenedor, y `stopp`, un sandbox. ¿Cómo está el pod 20 segundos después?
options:
  same: { en: It runs at the same address, es: Corre con la misma dirección, shows: "1/1 same IP" }
  other: { en: It runs at another address, es: Corre con otra dirección, shows: "1/1 new IP" }
  down: { en: It stays stopped for good, es: Queda detenido para siempre, shows: "0/1" }
run:
  - kubectl get pod <app> -o jsonpath='{.status.podIP}' > old-ip
  - ssh node-1 'crictl <action> -q --name <app>)'; sleep 20
  - kubectl get pod <app> -o wide --no-headers | awk -v ip=$(cat old-ip) '{print $2, (index($0, ip) ? "same":"new"), "IP"}'
hints:
  - { en: "Which holds the address: the container or the sandbox?", es: "¿Quién tiene la dirección: el contenedor o el sandbox?" }
note:
  en: The kubelet replaces whatever is missing, without a controller. A new container joins the old sandbox, and only a new sandbox is assigned an address.
  es: El kubelet reemplaza lo que falte, sin ningún controlador. Un contenedor nuevo entra en el sandbox de antes, y solo a un sandbox nuevo se le asigna una dirección.
