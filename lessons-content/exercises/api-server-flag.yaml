title: { en: Give the API server a flag, es: Dar un flag al API server }
skills: [api-server]
study: [port-6443]
minutes: 3
draw: { low: [20000, 22000, 25000], port: 26000..26099 }
settle: 6s
setup: k create deployment <app> --image=nginx:1.27
picture: [api-server, deployment/<app>]
text:
  en: An old client needs the node port <port>, which the API server on `cp-1` refuses. Its flag `--service-node-port-range` sets the allowed ports.
  es: Un cliente antiguo necesita el node port <port>, que el API server de `cp-1` rechaza. Su flag `--service-node-port-range` fija los puertos permitidos.
goals:
  ranged:
    en: The API server runs with the range `<low>-32767`.
    es: Que el API server corra con el rango `<low>-32767`.
    check:
      like: { target: pod/kube-system/kube-apiserver-cp-1, ready: true, has: { spec: { containers: [{ command: [{ $has: <low>-32767 }] }] } } }
      and: [{ apiWritable: true }]
      stableFor: 1s
hints:
  - { en: The API server is a static pod. Its flags are in `/etc/kubernetes/manifests/kube-apiserver.yaml`., es: El API server es un static pod. Sus flags están en `/etc/kubernetes/manifests/kube-apiserver.yaml`. }
  - { en: "Add a line to `command`, indented like the others. If the server does not come back, read `crictl logs`.", es: "Añade una línea a `command`, con la misma sangría que las demás. Si el servidor no vuelve, lee `crictl logs`." }
solutions:
  - ssh cp-1 "sed -i 's/- --secure-port=6443/&\n    - --service-node-port-range=<low>-32767/' /etc/kubernetes/manifests/kube-apiserver.yaml"
alsoWrong: { node-port-range: nodeport-range }
note:
  en: The kubelet sees the changed file and replaces the pod. With one control plane machine, kubectl gets no answer until the new API server has started.
  es: El kubelet ve el archivo cambiado y reemplaza el pod. Con una sola máquina de control plane, kubectl no recibe respuesta hasta que arranca el nuevo API server.
