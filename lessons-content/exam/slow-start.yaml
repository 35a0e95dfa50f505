title: { en: A slow start, es: Un arranque lento }
certs: [CKAD/probes, CKAD/debugging]
weight: 5
study: [impatient-probe]
skills: [probes]
draw: { start: [50, 60, 70] }
namespace: <ns>
breaks: |
  k create deployment <app> --image=busybox:1.37 --dry-run=client -o json -- sh -c 'trap exit TERM; sleep <start> & wait; touch /tmp/up; sleep infinity & wait' |
    jq '{exec: {command: ["cat", "/tmp/up"]}, periodSeconds: 5} as $probe | .spec.template.spec.containers[0] += {livenessProbe: $probe, readinessProbe: $probe}' | k create -f -
  sleep 20
text:
  en: The container of the Deployment `<app>` needs <start> seconds to start, and is restarted before that.
  es: El contenedor del Deployment `<app>` necesita <start> segundos para arrancar, y se reinicia antes.
goals:
  started:
    en: Add the kind of probe that is made for this, so that the pod becomes Ready. Do not change the command or the other probes.
    es: Añade el tipo de sonda pensado para esto, de modo que el pod quede listo. No cambies el comando ni las otras sondas.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                containers:
                  - command: ["trap exit TERM; sleep <start> & wait; touch /tmp/up; sleep infinity & wait"]
                    startupProbe: {}
                    readinessProbe: { exec: { command: { $only: [cat, /tmp/up] } }, periodSeconds: 5, timeoutSeconds: 1, failureThreshold: 3, initialDelaySeconds: null }
                    livenessProbe: { exec: { command: { $only: [cat, /tmp/up] } }, periodSeconds: 5, timeoutSeconds: 1, failureThreshold: 3, initialDelaySeconds: null }
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          containers:
            - name: busybox
              startupProbe:
                exec: { command: [cat, /tmp/up] }
                periodSeconds: 5
                failureThreshold: 30'
alsoWrong: { "failureThreshold: 30": "" }
