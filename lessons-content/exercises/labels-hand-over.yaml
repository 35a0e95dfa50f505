title: { en: A new owner, es: Un nuevo dueño }
skills: [labels]
study: [first-labels]
minutes: 1
setup: |
  k run <first> --image=nginx:1.27 --labels=team=<team>,env=prod
  k run <second> --image=nginx:1.27 --labels=team=<team>,env=test
  k run <third> --image=nginx:1.27 --labels=team=<other>,env=prod
  k run <fourth> --image=nginx:1.27 --labels=team=<other>,env=test
settle: 5s
picture: [labels]
text:
  en: The label `team` says who owns a pod. The team `<team>` hands all its pods over to the team `<owner>`. Update the labels; `kubectl label --help` lists the flags.
  es: La etiqueta `team` dice de quién es un pod. El equipo `<team>` entrega todos sus pods al equipo `<owner>`. Actualiza las etiquetas; `kubectl label --help` lista los flags.
goals:
  moved:
    en: The pods of `<team>` have `team=<owner>`, and no other label changes.
    es: "`team=<owner>` en los pods de `<team>`, sin cambiar otras etiquetas."
    check:
      objects: { kind: pods, selector: team=<owner>, count: 2 }
      and:
        - like: { target: pod/<first>, has: { metadata: { labels: { team: <owner>, env: prod } } } }
        - like: { target: pod/<second>, has: { metadata: { labels: { team: <owner>, env: test } } } }
        - like: { target: pod/<third>, has: { metadata: { labels: { team: <other>, env: prod } } } }
        - like: { target: pod/<fourth>, has: { metadata: { labels: { team: <other>, env: test } } } }
      stableFor: 1s
hints:
  - en: "`kubectl get` finds the team's pods if you give it a selector with `-l`."
    es: "`kubectl get` encuentra los pods del equipo si le das un selector con `-l`."
  - en: "`kubectl label` takes names, or the same selector. To change a label that exists, it needs `--overwrite`."
    es: "`kubectl label` acepta nombres, o el mismo selector. Para cambiar una etiqueta que ya existe, necesita `--overwrite`."
solutions:
  - |
    kubectl get pods -l team=<team>
    kubectl label pods -l team=<team> team=<owner> --overwrite
alsoWrong: { "label pods -l team=<team>": "label pods --all" }
note:
  en: A key has one value on each object, so the new value replaces the old one. The pods keep running meanwhile.
  es: Una clave tiene un solo valor en cada objeto, así que el nuevo sustituye al viejo. Mientras tanto, los pods siguen corriendo.
