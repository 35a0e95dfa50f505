title: { en: When the work is done, es: Cuando el trabajo termina }
skills: [jobs]
study: [first-job]
draw: { kind: [job, deployment] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { logs: [report written], exits: { after: 1s } }
settle: 0s
picture: [<kind>/<app>]
text:
  en: The program in `shop/<app>:1.0` writes a report and exits with code 0 after a second. You start it with `kubectl create <kind>`. What becomes of its pod?
  es: El programa de `shop/<app>:1.0` escribe un informe y termina con el código 0 al cabo de un segundo. Lo arrancas con `kubectl create <kind>`. ¿Qué pasa con su pod?
options:
  stays: { en: "it stays, and does not run again", es: "se queda, y no se ejecuta más", shows: "Completed   0" }
  restarted: { en: its container is started again, es: su contenedor arranca de nuevo, shows: " ago)" }
  removed: { en: it is deleted when it is done, es: se borra cuando termina, shows: "No resources found" }
run:
  - kubectl create <kind> <app> --image=shop/<app>:1.0
  - sleep 10; kubectl get pods
hints:
  - en: One kind of object wants a program to succeed once. The other wants it to run all the time.
    es: Un tipo de objeto quiere que el programa termine bien una vez. El otro quiere que corra siempre.
note:
  en: For a Job, exit code 0 means done, and the pod stays so that you can read its log. In a Deployment, a container is restarted whatever its exit code is.
  es: Para un Job, el código 0 significa hecho, y el pod se queda para que leas su log. En un Deployment, un contenedor se reinicia sea cual sea su código de salida.
