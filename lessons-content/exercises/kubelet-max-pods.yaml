title: { en: Change a kubelet's configuration, es: Cambiar la configuración de un kubelet }
skills: [kubelet]
study: [kubelet-exits]
minutes: 2
draw: { count: 40..90 }
settle: 0s
picture: [nodes]
text:
  en: "`node-1` accepts 110 pods, which is too many for its memory. The field `maxPods` in the configuration of its kubelet sets that limit."
  es: "`node-1` acepta 110 pods, demasiados para su memoria. El campo `maxPods` de la configuración de su kubelet fija ese límite."
goals:
  limited:
    en: "`node-1` is Ready, and reports a capacity of <count> pods."
    es: Que `node-1` esté listo e informe de una capacidad de <count> pods.
    check: { like: { target: node/node-1, ready: true, has: { status: { capacity: { pods: "<count>" } } } }, stableFor: 1s }
hints:
  - { en: "On `node-1`, the kubelet keeps its files in `/var/lib/kubelet`.", es: "En `node-1`, el kubelet guarda sus archivos en `/var/lib/kubelet`." }
  - { en: Add the field to `/var/lib/kubelet/config.yaml`. The kubelet reads that file only when it starts., es: Añade el campo a `/var/lib/kubelet/config.yaml`. El kubelet solo lee ese archivo al arrancar. }
solutions:
  - |
    ssh node-1 'echo "maxPods: <count>" >> /var/lib/kubelet/config.yaml'
    ssh node-1 systemctl restart kubelet
alsoWrong: { "restart kubelet": daemon-reload }
note:
  en: A change to the kubelet's configuration needs a restart of the kubelet. The node's containers keep running meanwhile.
  es: Un cambio en la configuración del kubelet exige reiniciarlo. Mientras tanto, los contenedores del nodo siguen corriendo.
