title: { en: Services without kube-proxy, es: Services sin kube-proxy }
skills: [kube-proxy]
study: [kube-proxy, hand-services]
draw: { change: ["scale deployment <app> --replicas=2", "rollout restart deployment <app>"] }
settle: 5s
setup: |
  k create deployment <app> --image=nginx:1.27
  k expose deployment <app> --name=old --port=80
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
  sleep 8
  kubectl -n kube-system delete daemonset kube-proxy
picture: [pod/client, service/old, deployment/<app>]
text:
  en: The Service `old` leads to the one pod of `<app>`. kube-proxy has been stopped on all nodes. You add the Service `new` for the same pods, and run `kubectl <change>`. Which Services answer then?
  es: El Service `old` lleva al único pod de `<app>`. kube-proxy está parado en todos los nodos. Añades el Service `new` para los mismos pods y ejecutas `kubectl <change>`. ¿Qué Services responden entonces?
options:
  both: { en: both, es: los dos, shows: "old=200 new=200" }
  old: { en: only `old`, es: solo `old`, shows: "old=200 new=000" }
  new: { en: only `new`, es: solo `new`, shows: "old=000 new=200" }
  neither: { en: neither, es: ninguno, shows: "old=000 new=000" }
run:
  - kubectl expose deployment <app> --name=new --port=80
  - kubectl <change>; sleep 8
  - for name in old new; do kubectl exec client -- curl -m 1 -so /dev/null -w "$name=%{http_code} " $name 2> /dev/null; done | xargs
hints:
  - { en: "kube-proxy writes rules, and the kernel applies them. Is the address in the old rule still in use?", es: "kube-proxy escribe reglas, y el kernel las aplica. ¿Sigue en uso la dirección de la regla antigua?" }
note:
  en: Without kube-proxy, the rules stay as they were. A new Service gets none, and an old one works only while the pods in its rules exist.
  es: Sin kube-proxy, las reglas se quedan como estaban. Un Service nuevo no recibe ninguna, y uno antiguo solo funciona mientras existan los pods de sus reglas.
