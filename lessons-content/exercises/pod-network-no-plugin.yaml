title: { en: A node without its CNI file, es: Un nodo sin su archivo CNI }
skills: [pod-network]
study: [lost-network]
draw: { shared: ["true", "false"] }
settle: 6s
setup: |
  k run old --image=nginx:1.27
  k run new --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1","hostNetwork":<shared>}}' --dry-run=client -o yaml > new.yaml
picture: [pod/old, nodes]
text:
  en: "The pod `old` runs on `node-1`. You remove that node's CNI configuration. Then you create the pod `new`, with `nodeName: node-1` and `hostNetwork: <shared>`. Which pods run a few seconds later?"
  es: "El pod `old` corre en `node-1`. Quitas la configuración CNI de ese nodo. Luego creas el pod `new`, con `nodeName: node-1` y `hostNetwork: <shared>`. ¿Qué pods corren unos segundos después?"
options:
  both: { en: both, es: los dos, shows: "running: new old." }
  old: { en: only `old`, es: solo `old`, shows: "running: old." }
  new: { en: only `new`, es: solo `new`, shows: "running: new." }
  neither: { en: neither, es: ninguno, shows: "running: ." }
run:
  - ssh node-1 'mv /etc/cni/net.d/* /root'; sleep 2
  - kubectl apply -f new.yaml; sleep 8
  - "echo running: $(kubectl get pods | awk '/Running/ {print $1}')."
hints:
  - { en: The plugin is called when a pod needs an address of its own., es: Al plugin se le llama cuando un pod necesita una dirección propia. }
note:
  en: The CNI plugin connects a pod once, when it starts, so running pods keep their network. A new pod can start without the plugin only if it uses the node's network.
  es: El plugin CNI conecta un pod una sola vez, al arrancar, así que los pods en marcha conservan su red. Un pod nuevo solo arranca sin el plugin si usa la red del nodo.
