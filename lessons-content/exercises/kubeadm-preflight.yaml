title: { en: A machine that kubeadm refuses, es: Una máquina que kubeadm rechaza }
skills: [kubeadm]
study: [cannot-join]
minutes: 3
draw: { host: 100..199 }
settle: 2s
setup: |
  kubectl delete node node-1
  ssh node-1 kubeadm reset -f
  k create deployment <app> --image=nginx:1.27
  k expose deployment <app> --port=80 --cluster-ip=10.96.0.<host>
breaks: ssh node-1 sysctl -w net.ipv4.ip_forward=0
picture: [deployment/<app>, nodes]
text:
  en: The Deployment `<app>` waits for a worker. A colleague tried to join the machine `node-1` to the control plane `cp-1`, and gave up. Finish the job.
  es: El Deployment `<app>` espera un worker. Un compañero intentó unir la máquina `node-1` al control plane `cp-1` y se rindió. Termina el trabajo.
goals:
  joined:
    en: "`node-1` is a Ready node."
    es: Que `node-1` sea un nodo listo.
    check: { like: { target: node/node-1, ready: true }, stableFor: 1s }
  serving:
    en: "`<app>` runs on `node-1`, and `cp-1` gets an answer from its Service, at `10.96.0.<host>`."
    es: Que `<app>` corra en `node-1` y `cp-1` reciba respuesta de su Service, en `10.96.0.<host>`.
    check:
      reach: { from: cp-1, to: "http://10.96.0.<host>/" }
      and: [{ objects: { kind: pods, selector: app=<app>, where: { spec: { nodeName: cp-1 } }, count: 0 } }]
      stableFor: 1s
hints:
  - { en: "Get a join command from `kubeadm token` on `cp-1`. Run it on `node-1`, and read the line with `ERROR`.", es: Pide un comando de unión a `kubeadm token` en `cp-1`. Ejecútalo en `node-1` y lee la línea con `ERROR`. }
  - { en: "Write the expected value to the file that the error names, or set it with `sysctl -w`. Then join again.", es: "Escribe el valor esperado en el archivo que nombra el error, o fíjalo con `sysctl -w`. Luego repite la unión." }
solutions:
  - |
    ssh node-1 sysctl -w net.ipv4.ip_forward=1
    ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)
decoys:
  - ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=all
note:
  en: "`net.ipv4.ip_forward` was 0, so the machine could not route packets to its pods. `sysctl -w` lasts until the next reboot; on a real node, also put the setting in `/etc/sysctl.d`."
  es: "`net.ipv4.ip_forward` valía 0, así que la máquina no podía enrutar paquetes a sus pods. `sysctl -w` dura hasta el próximo reinicio; en un nodo real, guarda también el ajuste en `/etc/sysctl.d`."
