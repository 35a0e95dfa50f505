title: { en: "What does the probe do?", es: "¿Qué hace la sonda?" }
skills: [probes]
study: [first-probes, all-restart]
draw: { probe: [readinessProbe, livenessProbe], path: [/ready, /health, /status] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [8080], logs: [listening on port 8080], http: { <path>: 500 } }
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
      <probe>:
        httpGet:
          path: <path>
          port: 8080
        periodSeconds: 1
  EOF
settle: 0s
picture: [pod/<app>]
text:
  en: The pod in `<app>.yaml` has one probe, a `<probe>`, which asks `<path>` every second. The program runs, but always answers there with status 500. You apply the file. What happens?
  es: El pod de `<app>.yaml` tiene una sola sonda, una `<probe>`, que pide `<path>` cada segundo. El programa corre, pero ahí siempre responde con el estado 500. Aplicas el archivo. ¿Qué pasa?
options:
  unready: { en: "it keeps running, but is not Ready", es: "sigue corriendo, pero no está listo", shows: "0/1     Running   0" }
  restarted: { en: its container is restarted, es: su contenedor se reinicia, shows: " ago)" }
  ready: { en: "it is Ready, because it answers", es: "está listo, porque responde", shows: "1/1     Running   0" }
  deleted: { en: the kubelet deletes the pod, es: el kubelet borra el pod, shows: "NotFound" }
run:
  - kubectl apply -f <app>.yaml
  - sleep 10; kubectl get pod <app>
hints:
  - en: Status 500 is a failure. One kind of probe decides about requests, the other about restarts.
    es: El estado 500 es un fallo. Un tipo de sonda decide sobre las peticiones; el otro, sobre los reinicios.
note:
  en: A failing readiness probe only keeps requests away. A liveness probe that keeps failing, by default three times in a row, gets the container restarted, in the same pod.
  es: Si falla una sonda de readiness, el pod solo deja de recibir peticiones. Si una sonda de liveness falla varias veces seguidas, tres por defecto, el contenedor se reinicia en el mismo pod.
