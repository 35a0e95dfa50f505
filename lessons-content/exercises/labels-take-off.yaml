title: { en: Take a label off, es: Quita una etiqueta }
skills: [labels]
study: [first-labels]
minutes: 1
draw: { key: [backup, alerts, billing], env stage: [test, demo, dev] }
setup: |
  k run <first> --image=nginx:1.27 --labels=env=prod,<key>=<value>
  k run <second> --image=nginx:1.27 --labels=env=prod,<key>=<value>
  k run <third> --image=nginx:1.27 --labels=env=<env>,<key>=<value>
  k run <fourth> --image=nginx:1.27 --labels=env=<stage>,<key>=<value>
settle: 5s
picture: [labels]
text:
  en: A paid tool picks every pod that has the label `<key>`, whatever its value. Only the pods with `env=prod` need that tool. Take the label off all others.
  es: Una herramienta de pago elige todos los pods con la etiqueta `<key>`, valga lo que valga. Solo los pods con `env=prod` la necesitan. Quita la etiqueta a todos los demás.
goals:
  removed:
    en: All pods still run, and only those with `env=prod` have `<key>`.
    es: Que solo los pods con `env=prod` tengan `<key>`, y todos sigan en marcha.
    check:
      objects: { kind: pods, selector: <key>, count: 2 }
      and:
        - objects: { kind: pods, selector: "<key>,env=prod", names: [<first>, <second>] }
        - like: { target: pod/<third>, ready: true }
        - like: { target: pod/<fourth>, ready: true }
      stableFor: 1s
hints:
  - en: "`--show-labels` adds the labels to a list of pods. A selector also knows `KEY!=VALUE`."
    es: "`--show-labels` añade las etiquetas a la lista de pods. Un selector también entiende `CLAVE!=VALOR`."
  - en: "`kubectl label` removes a label if you write its key with a dash at the end: `KEY-`."
    es: "`kubectl label` quita una etiqueta si escribes su clave con un guion al final: `CLAVE-`."
solutions:
  - |
    kubectl get pods --show-labels
    kubectl label pods -l 'env!=prod' <key>-
alsoWrong: { "<key>-": "<key>=off --overwrite" }
note:
  en: With a value such as `off`, the pod still has the label, and a selector that asks only for the key finds it. `<key>-` removes the label.
  es: Con un valor como `off`, el pod sigue teniendo la etiqueta, y un selector que solo pide la clave lo encuentra. `<key>-` quita la etiqueta.
