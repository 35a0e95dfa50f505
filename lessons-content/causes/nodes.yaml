area: nodes
causes:
  kubelet-stopped:
    study: [two-faults]
    skills: [kubelet]
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: kubelet of <node> is stopped, es: el kubelet de <node> está detenido }
    log: { en: "monthly package updates", es: "actualización mensual de paquetes" }
    breaks: ssh <node> systemctl stop kubelet
    settle: 60s
    look: ssh <node> systemctl status kubelet
    shows: inactive (dead)
    en: The kubelet of `<node>` was stopped. The node became NotReady, its pods left their Services, and no new pod could start there.
    es: El kubelet de `<node>` estaba parado. El nodo pasó a NotReady, sus pods salieron de sus Services y allí no podía arrancar ningún pod nuevo.
    solutions: [[ssh <node> systemctl start kubelet]]
  kubelet-threshold:
    study: [kubelet-exits]
    skills: [kubelet]
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: "<node> kubelet: imageGCHighThresholdPercent < 80", es: "<node> kubelet: imageGCHighThresholdPercent < 80" }
    log: { en: "an attempt to free disk space sooner", es: "un intento de liberar antes espacio en disco" }
    breaks: "ssh <node> 'echo imageGCHighThresholdPercent: 70 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'"
    settle: 60s
    look: ssh <node> cat /var/lib/kubelet/config.yaml
    shows: imageGCHighThresholdPercent
    en: On `<node>`, `imageGCHighThresholdPercent` was 70, below the low threshold of 80. The kubelet refuses such a configuration, and exited at every start.
    es: En `<node>`, `imageGCHighThresholdPercent` era 70, menos que el umbral bajo de 80. El kubelet rechaza esa configuración y terminaba en cada arranque.
    solutions: [["ssh <node> 'sed -i /imageGCHighThresholdPercent/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'"]]
  kubelet-flag:
    study: [after-the-upgrade]
    skills: [kubelet]
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: kubelet of <node> exits on a removed flag, es: kubelet de <node> termina por un flag retirado }
    draw: { flag: [--network-plugin=cni, --allow-privileged=true] }
    log: { en: "<node>: set-up script run again", es: "<node>: script de instalación ejecutado de nuevo" }
    breaks: ssh <node> 'echo KUBELET_EXTRA_ARGS=<flag> > /etc/default/kubelet; systemctl restart kubelet'
    settle: 60s
    look: ssh <node> cat /etc/default/kubelet
    shows: <flag>
    en: The kubelet of `<node>` got the flag `<flag>` from `/etc/default/kubelet`. That flag was removed years ago, so the kubelet exited at every start.
    es: El kubelet de `<node>` recibía el flag `<flag>` desde `/etc/default/kubelet`. Ese flag se eliminó hace años, así que el kubelet terminaba en cada arranque.
    solutions: [["ssh <node> 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'"]]
  kubelet-server:
    study: [since-the-move]
    skills: [kubelet]
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: "kubelet of <node> calls port <port>, not 6443", es: "kubelet de <node> llama a <port>, no 6443" }
    draw: { port: [8443, 6444] }
    log: { en: "a restore from backup rehearsed", es: "ensayada una restauración desde la copia de seguridad" }
    breaks: ssh <node> 'sed -i s/:6443/:<port>/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
    settle: 60s
    look: "ssh <node> grep server: /etc/kubernetes/kubelet.conf"
    shows: :<port>
    en: The kubeconfig of the kubelet on `<node>` named port <port> instead of 6443. The kubelet ran, but could not report to the API server.
    es: El kubeconfig del kubelet de `<node>` indicaba el puerto <port> en vez del 6443. El kubelet funcionaba, pero no podía informar al API server.
    solutions: [["ssh <node> 'sed -i s/:<port>/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"]]
  containerd-stopped:
    study: [kubelet-is-fine]
    skills: [kubelet]
    subject: Node/<node>
    marks: { at: <node>/containerd, en: containerd of <node> is stopped, es: containerd está detenido en <node> }
    log: { en: "clean-up: leftovers of Docker removed", es: "limpieza: eliminados los restos de Docker" }
    breaks: ssh <node> systemctl stop containerd
    settle: 60s
    look: ssh <node> systemctl status containerd
    shows: inactive (dead)
    en: containerd was stopped on `<node>`. It is the runtime through which the kubelet starts containers, so the node became NotReady.
    es: containerd estaba parado en `<node>`. Es el runtime con el que el kubelet arranca los contenedores, así que el nodo pasó a NotReady.
    solutions: [[ssh <node> systemctl start containerd]]
  cluster-dns:
    study: [wrong-nameserver]
    skills: [cluster-dns]
    weight: 2
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: kubelet of <node> has clusterDNS <address>, es: kubelet de <node> tiene clusterDNS <address> }
    draw: { address: [10.32.0.10, 10.96.0.53] }
    log: { en: "platform: the new configuration template tried out", es: "plataforma: probada la nueva plantilla de configuración" }
    breaks: ssh <node> 'sed -i s/10.96.0.10/<address>/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    look: ssh <node> grep -A1 clusterDNS /var/lib/kubelet/config.yaml
    shows: <address>
    en: The kubelet of `<node>` gave new pods the name server <address>, where none answers. A pod keeps its `resolv.conf`, so those pods had to be replaced.
    es: El kubelet de `<node>` daba a los pods nuevos el servidor de nombres <address>, donde no responde nadie. Un pod conserva su `resolv.conf`, así que había que sustituirlos.
    solutions: [["ssh <node> 'sed -i s/<address>/10.96.0.10/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'", k rollout restart deployment]]
  cluster-domain:
    study: [full-names-only]
    skills: [cluster-dns]
    weight: 2
    subject: Node/<node>
    marks: { at: <node>/kubelet, en: kubelet of <node> has clusterDomain <domain>, es: kubelet de <node> tiene clusterDomain <domain> }
    draw: { domain: [corp.local, prod.local] }
    log: { en: "IT: preparations for the company's new domain", es: "sistemas: preparativos para el nuevo dominio de la empresa" }
    breaks: ssh <node> 'sed -i s/cluster.local/<domain>/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    look: ssh <node> grep clusterDomain /var/lib/kubelet/config.yaml
    shows: <domain>
    en: The kubelet of `<node>` had the `clusterDomain` `<domain>`, and CoreDNS serves `cluster.local`. New pods on that node could not resolve short names.
    es: El kubelet de `<node>` tenía el `clusterDomain` `<domain>`, y CoreDNS sirve `cluster.local`. Los pods nuevos de ese nodo no podían resolver nombres cortos.
    solutions: [["ssh <node> 'sed -i s/<domain>/cluster.local/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'", k rollout restart deployment]]
  ip-forward:
    study: [after-the-reboot]
    skills: [pod-network]
    subject: Node/<node>
    marks: { en: "<node> has ip_forward 0: forwards nothing", es: "<node> tiene ip_forward 0: no reenvía nada" }
    log: { en: "security review: a hardening guide worked through", es: "revisión de seguridad: repasada una guía de hardening" }
    breaks: ssh <node> 'echo net.ipv4.ip_forward=0 > /etc/sysctl.d/99-hardening.conf; sysctl -w net.ipv4.ip_forward=0'
    look: ssh <node> sysctl net.ipv4.ip_forward
    shows: ip_forward = 0
    en: "`net.ipv4.ip_forward` was 0 on `<node>`. A node is the router of its pods, so no packet from another machine reached them."
    es: "`net.ipv4.ip_forward` valía 0 en `<node>`. Un nodo es el router de sus pods, así que no les llegaba ningún paquete de otra máquina."
    solutions: [["ssh <node> 'rm /etc/sysctl.d/99-hardening.conf; sysctl -w net.ipv4.ip_forward=1'"]]
  firewall:
    study: [logs-time-out]
    skills: [pod-network]
    subject: Node/<node>
    marks: { en: firewall of <node> drops port <appPort>, es: el firewall de <node> descarta el puerto <appPort> }
    log: { en: "security review: findings of a port scan handled", es: "revisión de seguridad: atendido el informe de un escaneo de puertos" }
    breaks: ssh <node> iptables -I FORWARD -p tcp --dport <appPort> -j DROP
    look: ssh <node> iptables -S FORWARD
    shows: --dport <appPort> -j DROP
    en: A firewall rule on `<node>` dropped forwarded packets to port <appPort>. Requests to the pods of `<app>` that passed this node were lost.
    es: Una regla de firewall en `<node>` descartaba los paquetes reenviados al puerto <appPort>. Se perdían las peticiones a los pods de `<app>` que pasaban por ese nodo.
    solutions: [[ssh <node> iptables -D FORWARD -p tcp --dport <appPort> -j DROP]]
  blackhole-route:
    study: [some-requests]
    skills: [pod-network]
    subject: Node/<routedNode>
    marks: { en: "<routedNode> routes pods to a missing router", es: "<routedNode> enruta los pods a un router inexistente" }
    log: { en: "IT: a link to the new office tested", es: "sistemas: probada la conexión con la nueva oficina" }
    breaks: ssh <routedNode> 'for net in 0 1 2 3; do ip route add 10.244.$net.0/25 via 192.168.56.254; done'
    look: ssh <routedNode> ip route
    shows: via 192.168.56.254
    en: New routes on `<routedNode>` overlapped with the pod network. The longest prefix wins, so packets for pods went to a router that does not exist.
    es: Unas rutas nuevas de `<routedNode>` se solapaban con la red de los pods. Gana el prefijo más largo, así que los paquetes para los pods iban a un router que no existe.
    solutions: [["ssh <routedNode> 'for net in 0 1 2 3; do ip route del 10.244.$net.0/25; done'"]]
  cni-renamed:
    study: [lost-network]
    skills: [pod-network]
    subject: Node/<routedNode>
    marks: { en: CNI file of <routedNode> is renamed to .old, es: el archivo CNI de <routedNode> acaba en .old }
    log: { en: "<routedNode>: files that belong to no package reviewed", es: "<routedNode>: revisados los archivos que no son de ningún paquete" }
    breaks: ssh <routedNode> 'cd /etc/cni/net.d; for file in *; do mv $file $file.old; done'
    settle: 30s
    look: ssh <routedNode> ls /etc/cni/net.d
    shows: .old
    en: The CNI configuration of `<routedNode>` was renamed to `.old`. The runtime ignores such a file, so the node became NotReady and new pods got no network.
    es: La configuración CNI de `<routedNode>` se renombró a `.old`. El runtime ignora ese archivo, así que el nodo pasó a NotReady y los pods nuevos no tenían red.
    solutions: [["ssh <routedNode> 'cd /etc/cni/net.d; for file in *.old; do mv $file ${file%.old}; done'"]]
  no-execute:
    study: [pods-sent-away]
    skills: [placement]
    subject: Node/<node>
    marks: { en: "tainted team=<team>, like every worker", es: "taint team=<team>, como todos los workers" }
    draw: { team: [ml, analytics] }
    log: { en: "capacity planned for the team <team>, from next month on", es: "capacidad prevista para el equipo <team>, desde el mes que viene" }
    harmless: kubectl annotate node <node> capacity.example/planned-for=<team>
    breaks: kubectl taint nodes -l pool=apps team=<team>:NoExecute
    look: kubectl describe node <node>
    shows: team=<team>:NoExecute
    en: All workers had the taint `team=<team>:NoExecute`. It evicts every pod that does not tolerate it, and keeps new ones away.
    es: Todos los workers tenían el taint `team=<team>:NoExecute`. Desaloja todo pod que no lo tolera, y no deja entrar a los nuevos.
    solutions: [[kubectl taint nodes -l pool=apps team-]]
  cordoned:
    study: [press-enter]
    skills: [draining]
    subject: Node/<node>
    marks: { en: "cordoned, like every worker", es: "acordonado, como todos los workers" }
    log: { en: "maintenance postponed at the last minute", es: "mantenimiento aplazado en el último momento" }
    breaks: kubectl cordon -l pool=apps
    look: kubectl get nodes
    shows: SchedulingDisabled
    en: All workers were cordoned. Their pods kept running, but the scheduler had no node for a new one.
    es: Todos los workers estaban acordonados. Sus pods seguían funcionando, pero el scheduler no tenía ningún nodo para uno nuevo.
    solutions: [[kubectl uncordon -l pool=apps]]
  pool-renamed:
    study: [zero-of-four]
    skills: [placement]
    subject: Node/<node>
    marks: { en: has pool=<pool>; pods want pool=apps, es: tiene pool=<pool>; los pods piden apps }
    draw: { pool: [general, applications] }
    log: { en: "the inventory brought up to date", es: "inventario puesto al día" }
    breaks: kubectl label nodes -l pool=apps --overwrite pool=<pool>
    look: kubectl get nodes -L pool
    shows: <pool>
    en: The workers' label `pool` changed from `apps` to `<pool>`. The pods select nodes with `pool=apps`, so new ones stayed Pending.
    es: La etiqueta `pool` de los workers pasó de `apps` a `<pool>`. Los pods seleccionan nodos con `pool=apps`, así que los nuevos se quedaban en Pending.
    solutions: [[kubectl label nodes -l pool=<pool> --overwrite pool=apps]]
