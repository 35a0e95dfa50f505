title: { en: It says why it stops, es: Dice por qué se detiene }
skills: [logs]
study: [inside-a-pod]
minutes: 2
find: [<tag>, <variable>]
draw: { variable: [SHOP_NAME, ADMIN_USER, QUEUE_NAME, REGION], tag: ["1.4", "2.1", "3.2"] }
cluster: |
  workers: 1
  images:
    shop/<app>:<tag>: { needs: [<variable>], listens: [8080], logs: [started] }
breaks: k run <app> --image=shop/<app>:<tag>
picture: [pod/<app>]
text:
  en: The pod `<app>` restarts again and again. Find out why. Then replace it with a pod that stays up, with the same name and image.
  es: El pod `<app>` se reinicia una y otra vez. Averigua por qué. Después sustitúyelo por uno que no se caiga, con el mismo nombre y la misma imagen.
goals:
  up:
    en: The pod `<app>` runs its program and stays up.
    es: Que el pod `<app>` ejecute su programa y no se caiga.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "shop/<app>:<tag>", command: null }] } } }
      and: [{ log: { pods: default/<app>, has: started } }]
      stableFor: 3s
hints:
  - en: "`kubectl logs` shows what the program said. `kubectl describe` shows the pod's image."
    es: "`kubectl logs` muestra lo que dijo el programa. `kubectl describe` muestra la imagen del pod."
  - en: Delete the pod, and run it again with `--env=NAME=value`. Any value will do.
    es: Borra el pod y arráncalo de nuevo con `--env=NOMBRE=valor`. Sirve cualquier valor.
solutions:
  - |
    kubectl logs <app>
    kubectl describe pod <app> | grep Image:
    kubectl delete pod <app>
    kubectl run <app> --image=shop/<app>:<tag> --env=<variable>=<value>
alsoWrong: { " --env=<variable>=<value>": "" }
note:
  en: The program needed the variable `<variable>`. The status only tells you that a container keeps exiting; its log tells you why.
  es: El programa necesitaba la variable `<variable>`. El estado solo dice que un contenedor termina una y otra vez; su log dice por qué.
