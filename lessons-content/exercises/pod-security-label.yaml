title: { en: A standard for pods that already run, es: Un estándar para pods que ya corren }
skills: [pod-security]
study: [pod-security, who-runs-this]
draw: { rule: [enforce=restricted, enforce=restricted, warn=restricted, audit=restricted] }
namespace: <ns>
settle: 6s
setup: k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [deployment/<ns>/<app>]
text:
  en: The 2 pods of the Deployment `<app>` run as root, which the standard `restricted` forbids. You give their namespace `<ns>` the label `pod-security.kubernetes.io/<rule>`, and scale to 3. How many pods run then?
  es: Los 2 pods del Deployment `<app>` corren como root, algo que el estándar `restricted` prohíbe. Le pones a su namespace `<ns>` la etiqueta `pod-security.kubernetes.io/<rule>`, y escalas a 3. ¿Cuántos pods corren entonces?
options:
  none: { en: 0 pods, es: 0 pods, shows: "running: 0" }
  two: { en: 2 pods, es: 2 pods, shows: "running: 2" }
  three: { en: 3 pods, es: 3 pods, shows: "running: 3" }
run:
  - kubectl label namespace <ns> pod-security.kubernetes.io/<rule>
  - kubectl -n <ns> scale deployment <app> --replicas=3
  - "sleep 8; echo running: $(kubectl -n <ns> get pods | grep -c Running)"
hints:
  - en: The API server checks the standard when a pod is created. The label's last word before `=` says what it then does.
    es: El API server comprueba el estándar cuando se crea un pod. La última palabra de la etiqueta antes del `=` dice qué hace entonces.
note:
  en: "`enforce` refuses new pods, while `warn` and `audit` only report them. No mode stops a pod that runs, so the trouble may come weeks later, when a pod is replaced."
  es: "`enforce` rechaza los pods nuevos, mientras que `warn` y `audit` solo avisan. Ningún modo detiene un pod que ya corre, así que el problema puede llegar semanas después, al reemplazar un pod."
