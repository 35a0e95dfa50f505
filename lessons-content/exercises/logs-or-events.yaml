title: { en: "What is in the log?", es: "¿Qué hay en el log?" }
skills: [logs]
study: [inside-a-pod]
draw: { tag: ["1.0", "2.0"] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { logs: [no database], exits: { code: 1, after: 1s } }
settle: 0s
picture: [pod/<app>]
text:
  en: The image `shop/<app>` exists only in version `1.0`, whose program prints the line `no database` and exits. You start a pod from `shop/<app>:<tag>`. What does `kubectl logs` show ten seconds later?
  es: La imagen `shop/<app>` solo existe en la versión `1.0`, cuyo programa escribe la línea `no database` y termina. Arrancas un pod con `shop/<app>:<tag>`. ¿Qué muestra `kubectl logs` diez segundos después?
options:
  printed: { en: the line that the program printed, es: la línea que escribió el programa, shows: "no database" }
  events: { en: the events of the pod, es: los eventos del pod, shows: "Successfully assigned" }
  waiting: { en: that the container has not started, es: que el contenedor no ha arrancado, shows: "waiting to start" }
run:
  - kubectl run <app> --image=shop/<app>:<tag>
  - sleep 10; kubectl logs <app>
hints:
  - en: A log holds what a program has printed. Does this one get to run?
    es: Un log guarda lo que escribió un programa. ¿Llega este a ejecutarse?
note:
  en: You can read a log even after the program has exited. A container that never started has none; then read the events with `kubectl describe`.
  es: Puedes leer un log aunque el programa haya terminado. Un contenedor que nunca arrancó no tiene; entonces lee los eventos con `kubectl describe`.
