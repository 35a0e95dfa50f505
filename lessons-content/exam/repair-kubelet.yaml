title: { en: A kubelet that does not run, es: Un kubelet que no corre }
certs: [CKA/clusters-and-nodes]
weight: 5
study: [kubelet-exits, kubelet-is-fine]
skills: [kubelet]
draw: { node: [node-1, node-2], unit: [kubelet, containerd] }
cluster: "workers: 2"
settle: 60s
breaks: ssh <node> systemctl disable --now <unit>
text:
  en: One worker is NotReady.
  es: Un worker está NotReady.
goals:
  ready:
    en: Find the cause on that node, and make the node Ready.
    es: Busca la causa en ese nodo y haz que quede listo.
    check: { nodesReady: 3 }
  lasting:
    en: The repair must survive a reboot.
    es: La reparación debe sobrevivir a un reinicio.
    check:
      succeeds: |
        for unit in kubelet containerd; do
          state=$(ssh <node> systemctl is-enabled $unit 2>&1) ||
            found "On <node>, $unit would not start at boot: systemctl is-enabled says %s." "En <node>, $unit no arrancaría tras un reinicio: systemctl is-enabled dice %s." "$state"
        done
solutions:
  - |
    kubectl get nodes
    ssh <node> systemctl enable --now <unit>
alsoWrong: { enable --now: start }
