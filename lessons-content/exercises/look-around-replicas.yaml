title: { en: "How many pods?", es: "¿Cuántos pods?" }
skills: [look-around]
study: [first-look]
draw: { count: [1, 3] }
setup: k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` runs 2 pods. You scale it with `--replicas=<count>`. How many pods does it have a moment later?
  es: El Deployment `<app>` tiene 2 pods. Lo escalas con `--replicas=<count>`. ¿Cuántos pods tiene un momento después?
options:
  one: { en: one pod, es: un pod, shows: "1/1" }
  two: { en: two pods, es: dos pods, shows: "2/2" }
  three: { en: three pods, es: tres pods, shows: "3/3" }
  five: { en: five pods, es: cinco pods, shows: "5/5" }
run:
  - kubectl scale deployment <app> --replicas=<count>
  - sleep 5; kubectl get deployment <app>
hints:
  - en: You tell Kubernetes what you want to have, not what it should do.
    es: A Kubernetes le dices qué quieres tener, no qué debe hacer.
note:
  en: "`--replicas` is the total that you want, not a number to add. The controllers create or delete pods until that many run."
  es: "`--replicas` es el total que quieres, no un número que se suma. Los controladores crean o borran pods hasta llegar a él."
