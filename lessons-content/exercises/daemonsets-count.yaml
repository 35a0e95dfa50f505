title: { en: "How many pods does it get?", es: "¿Cuántos pods tendrá?" }
skills: [daemonsets]
study: [first-daemonset]
cluster: small
draw: { node: [node-1, node-2, node-3], tolerated: [kitchen, bar, terrace] }
setup: |
  k label node node-1 node-2 has=printer
  k taint node <node> kitchen:NoSchedule
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: <app> }
  spec:
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        nodeSelector: { has: printer }
        tolerations: [{ key: <tolerated>, operator: Exists }]
        containers: [{ name: <app>, image: "nginx:1.27" }]
  EOF
picture: [daemonset/<app>, nodes, taints]
text:
  en: Of three workers, `node-1` and `node-2` have the label `has=printer`. `<node>` has the taint `kitchen:NoSchedule`. You create a DaemonSet whose `nodeSelector` is `has=printer`, and which tolerates the key `<tolerated>`. How many pods does it create?
  es: De tres workers, `node-1` y `node-2` tienen la etiqueta `has=printer`. `<node>` tiene el taint `kitchen:NoSchedule`. Creas un DaemonSet con el `nodeSelector` `has=printer`, que tolera la clave `<tolerated>`. ¿Cuántos pods crea?
options:
  one: { en: one pod, es: un pod, shows: "pods: 1" }
  two: { en: two pods, es: dos pods, shows: "pods: 2" }
  three: { en: three pods, es: tres pods, shows: "pods: 3" }
run:
  - kubectl apply -f <app>.yaml
  - "sleep 8; echo pods: $(kubectl get pods -l app=<app> -o name | wc -l)"
hints:
  - en: "Ask twice for each node: does it have the label, and is its taint tolerated?"
    es: "Hazte dos preguntas por nodo: ¿tiene la etiqueta?, ¿se tolera su taint?"
note:
  en: A node gets a pod if it matches the `nodeSelector` and its taints are tolerated. A toleration only allows a node; it never attracts a pod.
  es: Un nodo recibe un pod si cumple el `nodeSelector` y sus taints se toleran. Una toleration solo da permiso; nunca atrae a un pod.
