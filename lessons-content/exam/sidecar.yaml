title: { en: A sidecar that prints a log file, es: Un sidecar que imprime un archivo de log }
certs: [CKA/self-healing, CKA/container-output, CKAD/multi-container-pods, CKAD/volumes, CKAD/container-logs]
weight: 7
study: [silent-log, first-call]
skills: [sidecars]
namespace: <ns>
setup: |
  k create deployment <app> --image=busybox:1.37 -- sh -c 'mkdir -p /var/log/app; while true; do echo <word> >> /var/log/app/<file>.log; sleep 5; done'
text:
  en: The container of the Deployment `<app>` writes to `/var/log/app/<file>.log`. Do not change its command.
  es: El contenedor del Deployment `<app>` escribe en `/var/log/app/<file>.log`. No cambies su comando.
goals:
  sidecar:
    en: Add the sidecar `<side>` with the image `busybox:1.37`.
    es: Añade el sidecar `<side>` con la imagen `busybox:1.37`.
    check:
      like:
        target: deployment/<ns>/<app>
        has:
          spec:
            template:
              spec:
                $any:
                  - containers: [{ name: busybox }, { name: <side>, image: "busybox:1.37" }]
                  - initContainers: [{ name: <side>, image: "busybox:1.37", restartPolicy: Always }]
  log:
    en: Share the directory through an emptyDir, so that `kubectl logs` of the sidecar shows the file’s lines.
    es: Comparte el directorio con un emptyDir, de modo que `kubectl logs` del sidecar muestre las líneas del archivo.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                volumes: [{ emptyDir: {} }]
                containers: [{ name: busybox, command: ["mkdir -p /var/log/app; while true; do echo <word> >> /var/log/app/<file>.log; sleep 5; done"] }]
      and:
        - succeeds: |
            # After a rollout, the old pod is still terminating.
            pod=$(kubectl -n <ns> get pods -o json | jq -r '[.items[].metadata | select(.deletionTimestamp == null and (.name | startswith("<app>-")))][0].name')
            kubectl -n <ns> exec $pod -c busybox -- sh -c 'echo probe >> /var/log/app/<file>.log' ||
              found "The container busybox cannot write its log: %s." "El contenedor busybox no puede escribir su log: %s."
            sleep 10
            seen=$(kubectl -n <ns> logs $pod -c <side>)
            echo "$seen" | grep -qw probe ||
              found "A new line of /var/log/app/<file>.log does not reach the log of <side>, which shows %s." \
                "Una línea nueva de /var/log/app/<file>.log no llega al log de <side>, que muestra %s." "$seen"
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      read_spec .volumes || exit
      seen=$(read_spec '(.containers + .initContainers)[] | select(.name == "busybox") | [.volumeMounts[]?.mountPath] | join(" ")') || exit
      echo "$seen" | grep -qE '/var/log(/app)?/?( |$)' ||
        found "The container busybox mounts no volume at /var/log/app, so <side> cannot see its log. It mounts %s." \
          "El contenedor busybox no monta ningún volumen en /var/log/app, así que <side> no ve su log. Monta %s." "$seen"
      seen=$(read_spec '(.containers + .initContainers)[] | select(.name == "<side>") | [.volumeMounts[]?.mountPath] | join(" ")') || exit
      [ -n "$seen" ] ||
        found "The sidecar <side> mounts no volume, so it cannot see the log of busybox." \
          "El sidecar <side> no monta ningún volumen, así que no ve el log de busybox."
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: logs, emptyDir: {} }]
          containers:
            - name: busybox
              volumeMounts: [{ name: logs, mountPath: /var/log/app }]
          initContainers:
            - restartPolicy: Always
              name: <side>
              image: busybox:1.37
              command: [tail, -F, /var/log/app/<file>.log]
              volumeMounts: [{ name: logs, mountPath: /var/log/app }]'
alsoRight: { "initContainers:\n        - restartPolicy: Always": "\n        -" }
alsoWrong: { "restartPolicy: Always": "", "tail, -F, /var/log/app/<file>.log": 'sh, -c, "echo <word>; sleep infinity"' }
