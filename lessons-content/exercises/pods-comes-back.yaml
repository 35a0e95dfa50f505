title: { en: "Does it come back?", es: "¿Vuelve?" }
skills: [pods]
study: [first-pod]
draw: { action: [sh crash.sh, kubectl delete pod <app>] }
setup: |
  k run <app> --image=nginx:1.27
  echo 'kubectl exec <app> -- nginx -s stop 2>/dev/null' > crash.sh
picture: [pod/<app>]
text:
  en: You started the pod `<app>` with `kubectl run`. You also have a script, `crash.sh`, that makes its program exit. You type `<action>`. What do you find ten seconds later?
  es: Arrancaste el pod `<app>` con `kubectl run`. También tienes un script, `crash.sh`, que hace terminar su programa. Escribes `<action>`. ¿Qué encuentras diez segundos después?
options:
  restarted: { en: "the same pod, with one restart", es: "el mismo pod, con un reinicio", shows: "Running   1" }
  replaced: { en: "a new pod, with no restarts", es: "un pod nuevo, sin reinicios", shows: "Running   0" }
  stopped: { en: "the same pod, stopped for good", es: "el mismo pod, parado para siempre", shows: "Completed   0" }
  gone: { en: "no pod, now or later", es: "ningún pod, ni ahora ni después", shows: "No resources found" }
run:
  - <action>
  - sleep 10; kubectl get pods
hints:
  - en: The node looks after the containers of a pod. Does anything look after the pod?
    es: El nodo cuida los contenedores de un pod. ¿Alguien cuida el pod?
note:
  en: When a program ends, the node restarts its container in the same pod. When you delete a pod that you started by hand, nothing brings it back.
  es: Si un programa termina, el nodo reinicia su contenedor en el mismo pod. Si borras un pod que arrancaste a mano, nada lo recupera.
