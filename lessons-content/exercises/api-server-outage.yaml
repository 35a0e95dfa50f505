title: { en: A crash while the API is down, es: Una caída mientras no hay API }
skills: [api-server]
study: [port-6443]
draw: { policy: [Always, Never], host: 100..199 }
settle: 35s
setup: |
  k run <app> --image=nginx:1.27 --restart=<policy>
  k expose pod <app> --port=80 --cluster-ip=10.96.0.<host>
  sleep 8
  ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
picture: [api-server, service/<app>, pod/<app>]
text:
  en: "The API server is down. The pod `<app>` has `restartPolicy: <policy>`, and is behind a Service. Now its container stops. What is true ten seconds later?"
  es: "El API server está caído. El pod `<app>` tiene `restartPolicy: <policy>` y está detrás de un Service. Ahora su contenedor se para. ¿Qué es cierto diez segundos después?"
options:
  serving: { en: "It runs again, and the Service answers", es: "Vuelve a correr, y el Service responde", shows: "containers=1 http=200" }
  unreachable: { en: "It runs again, but the Service fails", es: "Vuelve a correr, pero el Service falla", shows: "containers=1 http=000" }
  down: { en: "It stays stopped, and the Service fails", es: "Sigue parado, y el Service falla", shows: "containers=0 http=000" }
run:
  - ssh node-1 'crictl stop $(crictl ps -q --name <app>)'; sleep 10
  - ssh node-1 'echo containers=$(crictl ps -q --name <app> | wc -l) http=$(curl -m 1 -so /dev/null -w %{http_code} 10.96.0.<host>)'
hints:
  - { en: "The kubelet already knows the pod and its policy, and the node already has the Service's rules.", es: "El kubelet ya conoce el pod y su política, y el nodo ya tiene las reglas del Service." }
note:
  en: The kubelet follows the `restartPolicy` without the API server. A restarted container keeps its pod's address, so the Service's rules stay right.
  es: El kubelet aplica la `restartPolicy` sin el API server. Un contenedor reiniciado conserva la dirección de su pod, así que las reglas del Service siguen valiendo.
