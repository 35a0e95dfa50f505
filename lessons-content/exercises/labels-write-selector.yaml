title: { en: These two and no other, es: Estos dos y ninguno más }
skills: [labels]
study: [first-labels]
minutes: 2
find: [<app>, <env>]
draw: { env stage: [prod, test, demo, dev] }
setup: |
  k run <first> --image=nginx:1.27 --labels=app=<app>,env=<env>,team=<team>
  k run <second> --image=nginx:1.27 --labels=app=<app>,env=<env>,team=<owner>
  k run <third> --image=nginx:1.27 --labels=app=<app>,env=<stage>,team=<team>
  k run <fourth> --image=nginx:1.27 --labels=app=<other>,env=<env>,team=<owner>
settle: 5s
picture: [labels]
text:
  en: A script needs a selector for the pods `<first>` and `<second>`. Work one out, and write it into `selector.txt` as you would type it after `-l`.
  es: Un script necesita un selector para los pods `<first>` y `<second>`. Dedúcelo y escríbelo en `selector.txt` tal como lo pondrías después de `-l`.
goals:
  selects:
    en: The selector finds `<first>` and `<second>`, and no other pod.
    es: Un selector que encuentre `<first>` y `<second>`, y ningún otro pod.
    check:
      file: { host: laptop, path: /root/selector.txt }
      and:
        - objects: { kind: pods, names: [<first>, <second>, <third>, <fourth>] }
        - succeeds: test "$(kubectl get pods -l "$(tr -d "\"'" < /root/selector.txt)" -o name | sort)" = "$(printf 'pod/<first>\npod/<second>\n' | sort)"
      stableFor: 1s
hints:
  - en: "`--show-labels` adds the labels to a list of pods. Which labels do the two share?"
    es: "`--show-labels` añade las etiquetas a la lista de pods. ¿Qué etiquetas comparten los dos?"
  - en: One label is not enough; a comma means “and”. Try it with `kubectl get`, then save it with `echo TEXT > FILE`.
    es: Una etiqueta no basta; una coma significa «y». Prueba el selector con `kubectl get` y guárdalo con `echo TEXTO > ARCHIVO`.
solutions:
  - |
    kubectl get pods --show-labels
    echo app=<app>,env=<env> > selector.txt
alsoWrong: { ",env=<env>": "" }
note:
  en: "`app=<app>` and `env=<env>` each find three pods. Together they find only the pods that have both."
  es: "`app=<app>` y `env=<env>` encuentran tres pods cada uno. Juntos solo encuentran los pods que tienen ambos."
