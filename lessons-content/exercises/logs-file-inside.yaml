title: { en: Only the container knows, es: Solo lo sabe el contenedor }
skills: [logs]
study: [inside-a-pod]
minutes: 2
find: [<file>, <code>]
draw: { code expired: 1100..1999 }
setup: |
  k run <app> --image=busybox:1.37 -- sh -c 'until [ -f /tmp/messages ]; do sleep 1; done; cat /tmp/messages; sleep infinity'
  sleep 6
  k exec <app> -- sh -c 'echo <code> > /tmp/<file>.code; echo <expired> > /tmp/<old>.code; echo "the current access code is in /tmp/<file>.code" > /tmp/messages'
settle: 2s
picture: [pod/<app>, pod/<worker>]
text:
  en: The program in the pod `<app>` has saved an access code in a file, and has printed where. Start a pod `<worker>` from `nginx:1.27`, with that code in the variable `CODE`.
  es: El programa del pod `<app>` guardó un código de acceso en un archivo, y escribió dónde. Arranca un pod `<worker>` con `nginx:1.27`, y con ese código en la variable `CODE`.
goals:
  started:
    en: The pod `<worker>` runs `nginx:1.27`, with the current code in `CODE`.
    es: El pod `<worker>` en marcha con `nginx:1.27` y el código actual en `CODE`.
    check:
      like: { target: pod/<worker>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27", env: [{ name: CODE, value: "<code>" }] }] } } }
      stableFor: 1s
hints:
  - en: "`kubectl logs` names the file. That file is in the container, not on your laptop."
    es: "`kubectl logs` nombra el archivo. Ese archivo está en el contenedor, no en tu laptop."
  - en: Read it with `kubectl exec`, and `cat FILE` after `--`. `kubectl run` takes `--env=NAME=value`.
    es: Léelo con `kubectl exec`, y `cat ARCHIVO` después de `--`. `kubectl run` acepta `--env=NOMBRE=valor`.
solutions:
  - |
    kubectl logs <app>
    kubectl exec <app> -- cat /tmp/<file>.code
    kubectl run <worker> --image=nginx:1.27 --env=CODE=<code>
alsoWrong: { "CODE=<code>": "CODE=/tmp/<file>.code" }
note:
  en: "`logs` shows what a program has printed, and `exec` shows what it has written to its files. Another pod cannot see those files."
  es: "`logs` muestra lo que un programa ha impreso, y `exec` lo que ha escrito en sus archivos. Otro pod no puede ver esos archivos."
