title: { en: "What is it waiting for?", es: "¿Qué está esperando?" }
skills: [logs]
study: [inside-a-pod]
minutes: 2
# The script is in a Secret, so that `describe` does not show the name of the file.
setup: |
  k create secret generic <app> --from-literal=main.sh='echo waiting for the file /tmp/<file>; until [ -f /tmp/<file> ]; do sleep 1; done; echo import finished; sleep infinity'
  k create -f - <<EOF
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    volumes: [{ name: app, secret: { secretName: <app> } }]
    containers:
      - { name: main, image: busybox:1.37, command: [sh, /app/main.sh], volumeMounts: [{ name: app, mountPath: /app }] }
  EOF
settle: 5s
find: [<file>]
picture: [pod/<app>]
text:
  en: The program in the pod `<app>` waits for a file, and has printed which one. Create that file in its container, with any content.
  es: El programa del pod `<app>` espera un archivo, y ha escrito cuál. Crea ese archivo en su contenedor, con cualquier contenido.
goals:
  finished:
    en: The program prints `import finished`.
    es: Que el programa escriba `import finished`.
    check: { log: { pods: default/<app>, has: import finished }, stableFor: 1s }
hints:
  - en: "`kubectl logs` shows what a program has printed."
    es: "`kubectl logs` muestra lo que ha escrito un programa."
  - en: "`kubectl exec` runs the command after `--` in the container. `touch FILE` creates an empty file."
    es: "`kubectl exec` ejecuta en el contenedor el comando que sigue a `--`. `touch ARCHIVO` crea un archivo vacío."
solutions:
  - |
    kubectl logs <app>
    kubectl exec <app> -- touch /tmp/<file>
decoys:
  - kubectl exec <app> -- echo go > /tmp/<file>
note:
  en: A container has its own files. A `>` that you type at the laptop's prompt writes on the laptop, even after `kubectl exec`.
  es: Un contenedor tiene sus propios archivos. Un `>` que escribes en el prompt de la laptop escribe en la laptop, incluso tras `kubectl exec`.
