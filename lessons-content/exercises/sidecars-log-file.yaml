title: { en: A log that nobody sees, es: Un log que nadie ve }
skills: [sidecars]
study: [silent-log]
minutes: 3
find: [<file>, <volume>]
settle: 5s
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        terminationGracePeriodSeconds: 1
        volumes:
        - { name: <volume>, emptyDir: {} }
        containers:
        - name: main
          image: busybox:1.37
          command: [sh, -c, "while true; do echo <word> >> /logs/<file>.log; sleep 5; done"]
          volumeMounts:
          - { name: <volume>, mountPath: /logs }
  EOF
  k apply -f <app>.yaml
picture: [deployment/<app>, containers]
text:
  en: The Deployment in `<app>.yaml` writes its log to a file on a volume. Give it a sidecar with the image `busybox:1.37`, and leave the container `main` as it is.
  es: El Deployment de `<app>.yaml` escribe su log en un archivo de un volumen. Añádele un sidecar con la imagen `busybox:1.37`, y deja como está el contenedor `main`.
goals:
  shown:
    en: The log of the sidecar `<side>` shows the lines of the log file.
    es: Las líneas del archivo de log en el log del sidecar `<side>`.
    check:
      like:
        target: deployment/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                containers: [{ name: main, command: [{ $has: /logs/<file>.log }] }]
                $any:
                  - containers: [{ name: <side>, image: "busybox:1.37", volumeMounts: [{ name: <volume> }] }]
                  - initContainers: [{ name: <side>, image: "busybox:1.37", volumeMounts: [{ name: <volume> }] }]
      and: [{ succeeds: kubectl logs deployment/<app> -c <side> | grep -qx <word> }]
hints:
  - en: Each container has its own files. The sidecar sees the log only if it mounts the same volume.
    es: Cada contenedor tiene sus propios archivos. El sidecar solo ve el log si monta el mismo volumen.
  - en: Copy the container in the file. Give the copy the new name and a command that runs `tail -F` on the log, and apply the file.
    es: Copia el contenedor en el archivo. Ponle a la copia el nombre nuevo y un comando que ejecute `tail -F` sobre el log, y aplica el archivo.
solutions:
  - |
    cat >> <app>.yaml <<EOF
          - name: <side>
            image: busybox:1.37
            command: [tail, -F, /logs/<file>.log]
            volumeMounts:
            - { name: <volume>, mountPath: /logs }
    EOF
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The containers of a pod share its network, but share files only through a volume. `kubectl logs` shows what the sidecar prints.
  es: Los contenedores de un pod comparten la red, pero solo comparten archivos mediante un volumen. `kubectl logs` muestra lo que imprime el sidecar.
