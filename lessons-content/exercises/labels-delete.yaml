title: { en: Clean up after one team, es: Limpia lo de un equipo }
skills: [labels]
study: [first-labels]
minutes: 1
draw: { env kept: [test, demo, dev] }
setup: |
  k run <first> --image=nginx:1.27 --labels=team=<team>,env=<env>
  k run <second> --image=nginx:1.27 --labels=team=<team>,env=<env>
  k run <third> --image=nginx:1.27 --labels=team=<team>,env=<kept>
  k run <fourth> --image=nginx:1.27 --labels=team=<other>,env=<env>
picture: [labels]
text:
  en: Every pod here has the labels `team` and `env`. The team `<team>` no longer needs its pods in the environment `<env>`. Remove them. A nightly job will remove any new ones, so write their selector into `selector.txt`, as you would type it after `-l`.
  es: Aquí cada pod tiene las etiquetas `team` y `env`. El equipo `<team>` ya no necesita sus pods del entorno `<env>`. Bórralos. Una tarea nocturna borrará los nuevos, así que escribe su selector en `selector.txt`, como lo pondrías tras `-l`.
goals:
  cleaned:
    en: The pods of `<team>` in `<env>` are gone, and all others still run.
    es: Borrar los pods de `<team>` en `<env>`, y solo esos.
    check:
      succeeds: test -z "$(kubectl get pods -l team=<team>,env=<env> -o name)"
      and:
        - containers: { pods: default/<first>, count: 0 }
        - containers: { pods: default/<second>, count: 0 }
        - like: { target: pod/<third>, ready: true }
        - like: { target: pod/<fourth>, ready: true }
      stableFor: 1s
  selected:
    en: The selector in `selector.txt` would find such pods, and no others.
    es: Un selector en `selector.txt` que encuentre solo pods como esos.
    check:
      file: { host: laptop, path: /root/selector.txt }
      and:
        - succeeds: >-
            for team in <team> <other>; do for env in <env> <kept>; do
            kubectl run next-$team-$env --image=nginx:1.27 --labels=team=$team,env=$env; done; done;
            test "$(kubectl get pods -l "$(tr -d "\"'" < /root/selector.txt)" -o name | grep next-)" = pod/next-<team>-<env>
      stableFor: 1s
hints:
  - en: "`-l` takes a selector, in which a comma means “and”. Try it with `kubectl get` first."
    es: "`-l` recibe un selector, en el que una coma significa «y». Pruébalo antes con `kubectl get`."
  - en: "`kubectl delete pods` takes the same selector, and `echo TEXT > FILE` saves it. If you deleted too much, type `undo`."
    es: "`kubectl delete pods` acepta el mismo selector, y `echo TEXTO > ARCHIVO` lo guarda. Si borraste de más, escribe `deshacer`."
solutions:
  - |
    kubectl get pods -l team=<team>,env=<env>
    kubectl delete pods -l team=<team>,env=<env>
    echo team=<team>,env=<env> > selector.txt
alsoWrong: { "team=<team>,": "", "echo team=<team>,": "echo " }
decoys:
  - kubectl delete pods <first> <second>
note:
  en: Each label in a selector narrows it. `delete` does not ask, so try the selector with `get` first.
  es: Cada etiqueta de un selector lo hace más estricto. `delete` no pregunta, así que prueba antes el selector con `get`.
