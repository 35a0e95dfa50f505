title: { en: Before the restart, es: Antes del reinicio }
skills: [logs]
study: [inside-a-pod]
minutes: 2
find: [<order>]
draw: { order saved: 4100..4999 }
setup: |
  k run <app> --image=busybox:1.37 -- sh -c 'echo ready for orders; until [ -f /tmp/inbox ]; do sleep 1; done; cat /tmp/inbox; exit 1'
  sleep 6
  k exec <app> -- sh -c 'printf "saved order <saved>\nfatal: order <order> has no price\n" > /tmp/inbox'
picture: [pod/<app>]
text:
  en: The program in the pod `<app>` crashed once, because of a bad order, and runs again now. Find the number of that order, and write it into `answer.txt` on your laptop. `kubectl logs --help` lists the flags.
  es: El programa del pod `<app>` se cayó una vez, por un pedido defectuoso, y ya corre de nuevo. Averigua el número de ese pedido y escríbelo en `answer.txt`, en tu laptop. `kubectl logs --help` lista los flags.
goals:
  found:
    en: "`answer.txt` holds the number of the bad order, and nothing else."
    es: El número del pedido defectuoso, y nada más, en `answer.txt`.
    check: { answer: { path: /root/answer.txt, is: "<order>" }, stableFor: 1s }
hints:
  - en: "`kubectl logs` shows the container that runs now. The one that crashed had its own log."
    es: "`kubectl logs` muestra el contenedor que corre ahora. El que se cayó tenía su propio log."
  - en: Add `--previous`. Then `echo TEXT > FILE` writes your answer.
    es: Añade `--previous`. Después, `echo TEXTO > ARCHIVO` escribe tu respuesta.
solutions:
  - |
    kubectl logs <app> --previous
    echo <order> > answer.txt
decoys:
  - kubectl logs <app> > answer.txt
note:
  en: Each restart creates a new container, with an empty log. If `RESTARTS` is not zero, `--previous` shows how the last one ended.
  es: Cada reinicio crea un contenedor nuevo, con el log vacío. Si `RESTARTS` no es cero, `--previous` muestra cómo terminó el anterior.
