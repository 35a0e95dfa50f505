title: { en: How many containers count?, es: ¿Cuántos contenedores cuentan? }
skills: [sidecars]
study: [first-call]
draw: { init: ["args: [sleep, infinity]", "args: [echo, done]", "args: [sleep, infinity], restartPolicy: Always"] }
settle: 0s
setup: |
  cat > pod.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    initContainers:
    - { name: <side>, image: "busybox:1.37", <init> }
    containers:
    - { name: main, image: "busybox:1.37", args: [sleep, infinity] }
  EOF
picture: [pod/<app>, containers]
text:
  en: "A pod has one main container, and one entry in `initContainers` with `<init>`. What does the column `READY` show once the pod has had time to start?"
  es: "Un pod tiene un contenedor principal y una entrada en `initContainers` con `<init>`. ¿Qué muestra la columna `READY` cuando el pod ha tenido tiempo de arrancar?"
options:
  waits: { en: "0/1", es: "0/1", shows: " 0/1 " }
  one: { en: "1/1", es: "1/1", shows: " 1/1 " }
  half: { en: "1/2", es: "1/2", shows: " 1/2 " }
  two: { en: "2/2", es: "2/2", shows: " 2/2 " }
run:
  - kubectl apply -f pod.yaml
  - sleep 10; kubectl get pod <app>
hints:
  - en: Does that container ever end? And does the pod wait for it to end?
    es: ¿Termina alguna vez ese contenedor? ¿Y espera el pod a que termine?
note:
  en: "An init container must end before the main one starts, and `READY` does not count it. With `restartPolicy: Always` it is a sidecar, which keeps running and is counted."
  es: "Un init container debe terminar antes de que arranque el principal, y `READY` no lo cuenta. Con `restartPolicy: Always` es un sidecar, que sigue corriendo y sí cuenta."
