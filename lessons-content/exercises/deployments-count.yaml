title: { en: "How many are left?", es: "¿Cuántos quedan?" }
skills: [deployments]
study: [first-deployment]
draw:
  action:
    - kubectl delete pods -l app=<app>
    - kubectl delete deployment <app>
    - kubectl label pods -l app=<app> app=old --overwrite
    - kubectl label pods -l app=<app> env=test
setup: k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` has 2 replicas and the selector `app=<app>`. There are no other pods. You type `<action>`. How many pods are there ten seconds later?
  es: El Deployment `<app>` tiene 2 réplicas y el selector `app=<app>`. No hay otros pods. Escribes `<action>`. ¿Cuántos pods hay diez segundos después?
options:
  zero: { en: no pods, es: ningún pod, shows: "pods: 0" }
  two: { en: two pods, es: dos pods, shows: "pods: 2" }
  four: { en: four pods, es: cuatro pods, shows: "pods: 4" }
run:
  - <action>
  - sleep 10; kubectl get pods --show-labels
  - "echo pods: $(kubectl get pods -o name | wc -l)"
hints:
  - en: As long as the Deployment exists, its ReplicaSet counts the pods that match the selector.
    es: Mientras existe el Deployment, su ReplicaSet cuenta los pods que coinciden con el selector.
note:
  en: The ReplicaSet replaces each pod that its selector no longer finds, whether it was deleted or got another label. Deleting the Deployment deletes its pods too.
  es: El ReplicaSet sustituye cada pod que su selector deja de encontrar, sea porque se borró o porque cambió de etiqueta. Al borrar el Deployment se borran también sus pods.
