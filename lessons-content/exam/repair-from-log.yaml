title: { en: A crash that the log explains, es: Una caída que explica el log }
certs: [CKA/container-output, CKAD/container-logs, CKAD/debugging]
weight: 5
study: [last-words, quiet-crash]
skills: [crashing-pods, logs]
draw: { code: 100..999, variable: [QUEUE_NAME, REGION, TENANT] }
namespace: <ns>
breaks: |
  k create configmap <app> --from-literal=run.sh='echo starting
  [ "$<variable>" = <value> ] || { echo "E<code> <variable> must be <value>" >&2; exit 1; }
  echo serving; sleep infinity'
  k create deployment <app> --image=busybox:1.37 --dry-run=client -o json -- sh /app/run.sh |
    jq '.spec.template.spec |= (.volumes = [{name: "app", configMap: {name: "<app>"}}] | .containers[0].volumeMounts = [{name: "app", mountPath: "/app"}])' | k create -f -
text:
  en: The pod of the Deployment `<app>` keeps crashing.
  es: El pod del Deployment `<app>` se cae sin parar.
goals:
  line:
    en: Write the line of its log that has the error, and no other line, to `/opt/answer`.
    es: Escribe en `/opt/answer` la línea de su log que contiene el error, y ninguna otra.
    check: { answer: { is: E<code> <variable> must be <value> } }
  running:
    en: Repair the Deployment, so that its pod is Ready. Do not change its command or its script.
    es: Repara el Deployment, de modo que su pod quede listo. No cambies su comando ni su script.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ command: { $only: [sh, /app/run.sh] } }], volumes: [{ configMap: { name: <app> } }] } } } } }
      and:
        - like:
            target: configmap/<ns>/<app>
            has:
              data:
                run.sh: |-
                  echo starting
                  [ "$<variable>" = <value> ] || { echo "E<code> <variable> must be <value>" >&2; exit 1; }
                  echo serving; sleep infinity
solutions:
  - |
    kubectl -n <ns> logs deployment/<app> | grep E<code> > /opt/answer
    kubectl -n <ns> set env deployment/<app> <variable>=<value>
alsoWrong:
  " | grep E<code>": ""
  "kubectl -n <ns> set env": kubectl -n <ns> patch configmap <app> -p '{"data":{"run.sh":"sleep infinity"}}'; kubectl -n <ns> set env
