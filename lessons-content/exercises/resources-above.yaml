title: { en: More than it asked for, es: Más de lo que pidió }
skills: [resources]
study: [requests-and-limits]
draw: { request: [32, 64, 96], limit: [128, 192, 384, 512] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [8080], logs: [started], memory: 300Mi }
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata:
    name: <app>
  spec:
    containers:
    - name: main
      image: shop/<app>:1.0
      resources:
        requests:
          memory: <request>Mi
        limits:
          memory: <limit>Mi
  EOF
settle: 0s
picture: [pod/<app>]
text:
  en: The pod in `<app>.yaml` has a memory request of `<request>Mi` and a limit of `<limit>Mi`. Its program uses `300Mi`. The node has several gigabytes free. You apply the file. What happens?
  es: El pod de `<app>.yaml` tiene un request de memoria de `<request>Mi` y un límite de `<limit>Mi`. Su programa usa `300Mi`. El nodo tiene varios gigabytes libres. Aplicas el archivo. ¿Qué pasa?
options:
  runs: { en: "it starts, and keeps running", es: arranca y sigue corriendo, shows: "1/1     Running   0" }
  killed: { en: "it starts, and is killed", es: arranca y lo matan, shows: "OOMKilled" }
  pending: { en: "it gets no node, and waits", es: no recibe nodo y espera, shows: "Pending" }
run:
  - kubectl apply -f <app>.yaml
  - sleep 10; kubectl get pod <app>
  - kubectl describe pod <app> | grep -E 'State|Reason:'
hints:
  - en: One of the two numbers only reserves memory. The other is the most that the container may use.
    es: Uno de los dos números solo reserva memoria. El otro es lo máximo que puede usar el contenedor.
note:
  en: A container may use more than its request while the node has room. Above its memory limit it is killed, however much is free.
  es: Un contenedor puede usar más que su request mientras el nodo tenga espacio. Si supera su límite de memoria lo matan, por mucha que quede libre.
