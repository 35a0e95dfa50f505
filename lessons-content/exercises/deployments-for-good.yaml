title: { en: They keep coming back, es: Siempre vuelven }
skills: [deployments]
study: [first-deployment]
minutes: 2
find: [<first>, <second>]
setup: |
  start() { kubectl create deployment $1 --image=nginx:1.27 --dry-run=client -o json | jq ".spec.template.metadata.labels.project = \"$2\"" | kubectl create -f -; }
  start <first> <project>
  start <second> <project>
  start <third> <other>
  start <fourth> <other>
settle: 5s
picture: [deployment/<third>, deployment/<fourth>]
text:
  en: The project `<project>` has ended. A colleague deletes its pods, which have the label `project=<project>`, but they keep coming back. Remove them for good.
  es: El proyecto `<project>` terminó. Un colega borra sus pods, que tienen la etiqueta `project=<project>`, pero siempre vuelven. Elimínalos para siempre.
goals:
  removed:
    en: The pods of `<project>` and what creates them are gone; the rest runs.
    es: Borrar los pods de `<project>` y lo que los crea, y que el resto siga en marcha.
    check:
      objects: { kind: deployments, count: 2 }
      and:
        - objects: { kind: pods, selector: project=<project>, count: 0 }
        - like: { target: deployment/<third>, ready: true }
        - like: { target: deployment/<fourth>, ready: true }
      stableFor: 1s
hints:
  - en: List those pods with `-l`. The name of each begins with that of its Deployment.
    es: Lista esos pods con `-l`. El nombre de cada uno empieza por el de su Deployment.
  - en: "`kubectl delete` also takes `deployment` and a name. The pods go with it."
    es: "`kubectl delete` también acepta `deployment` y un nombre. Los pods se van con él."
solutions:
  - |
    kubectl get pods -l project=<project>
    kubectl delete deployment <first> <second>
decoys:
  - kubectl delete pods -l project=<project>
note:
  en: A Deployment replaces each pod that you delete. Delete the Deployment, and its ReplicaSet and pods go too.
  es: Un Deployment sustituye cada pod que borras. Borra el Deployment, y también se van su ReplicaSet y sus pods.
