title: { en: Two kinds of NotReady, es: Dos clases de NotReady }
skills: [kubelet]
study: [kubelet-is-fine]
draw: { unit: [kubelet, containerd] }
settle: 60s
setup: ssh node-1 systemctl stop <unit>
picture: [nodes]
text:
  en: A minute ago, somebody stopped the service `<unit>` on `node-1`. What is the status of that node's condition `Ready` now?
  es: Hace un minuto, alguien paró el servicio `<unit>` en `node-1`. ¿Qué estado tiene ahora la condición `Ready` de ese nodo?
options:
  ready: { en: "`True`, because its containers still run", es: "`True`, porque sus contenedores siguen corriendo", shows: "Ready=True" }
  failing: { en: "`False`, because the node reports a fault", es: "`False`, porque el nodo informa de un fallo", shows: "Ready=False" }
  silent: { en: "`Unknown`, because the node reports nothing", es: "`Unknown`, porque el nodo no informa de nada", shows: "Ready=Unknown" }
run:
  - kubectl describe node node-1 | awk '$1 == "Ready" {print $1 "=" $2}'
hints:
  - { en: Which program sends a node's status to the API server? Does it still run?, es: ¿Qué programa envía el estado de un nodo al API server? ¿Sigue corriendo? }
note:
  en: "`kubectl get nodes` shows both as NotReady. `False` comes from a kubelet that runs and names the fault. `Unknown` comes from the control plane, when the kubelet's reports stop."
  es: "`kubectl get nodes` muestra ambos como NotReady. `False` viene de un kubelet que corre y nombra el fallo. `Unknown` viene del control plane, cuando dejan de llegar los informes del kubelet."
