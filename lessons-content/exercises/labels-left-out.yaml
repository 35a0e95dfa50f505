title: { en: The pod that is left out, es: El pod que se queda fuera }
skills: [labels]
study: [first-labels]
minutes: 1
find: [<app>]
draw: { labels: ["team=<team>,env=Prod", "team=<team>,env=production", "team=<team>,stage=prod"] }
setup: |
  for name in <first> <second>; do k run $name --image=nginx:1.27 --labels=team=<team>,env=prod; done
  k run <trial> --image=nginx:1.27 --labels=team=<team>,env=test
breaks: k run <app> --image=nginx:1.27 --labels=<labels>
settle: 5s
picture: [labels]
text:
  en: A backup script picks its pods with the selector `team=<team>,env=prod`. It should find the three pods in production, but finds only two. Fix that; `kubectl label --help` lists the flags.
  es: Un script de respaldo elige sus pods con el selector `team=<team>,env=prod`. Debería encontrar los tres pods de producción, pero solo encuentra dos. Arréglalo; `kubectl label --help` lista los flags.
goals:
  found:
    en: The selector finds the three production pods, and not the test pod.
    es: Que el selector encuentre los tres pods de producción, y solo esos.
    check:
      like: { target: pod/<app>, has: { metadata: { labels: { team: <team>, env: prod } } } }
      and:
        - podsReady: { selector: "team=<team>,env=prod", count: 3 }
        - like: { target: pod/<trial>, has: { metadata: { labels: { team: <team>, env: test } } } }
      stableFor: 1s
hints:
  - en: "`--show-labels` adds the labels to a list of pods. Compare them letter by letter."
    es: "`--show-labels` añade las etiquetas a la lista de pods. Compáralas letra por letra."
  - en: "`kubectl label` sets a label. To change one that exists, it needs `--overwrite`."
    es: "`kubectl label` pone una etiqueta. Para cambiar una que ya existe, necesita `--overwrite`."
solutions:
  - |
    kubectl get pods --show-labels
    kubectl label pod <app> env=prod --overwrite
decoys:
  - kubectl label pods --all env=prod --overwrite
note:
  en: The pod had `<labels>`. A selector needs the exact key and value, in upper and lower case too.
  es: El pod tenía `<labels>`. Un selector exige la clave y el valor exactos, también en mayúsculas y minúsculas.
