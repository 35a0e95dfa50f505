title: { en: As many as the other one, es: Tantos como el otro }
skills: [look-around]
study: [first-look]
minutes: 1
find: [<wanted>]
draw: { now wanted: 1..4 }
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=<now>
  k create deployment <other> --image=nginx:1.27 --replicas=<wanted>
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` should run as many pods as the Deployment `<other>`. Look up how many that is, and change only `<app>`.
  es: El Deployment `<app>` debe tener tantos pods como el Deployment `<other>`. Mira cuántos son y cambia solo `<app>`.
goals:
  same:
    en: "`<app>` has as many Ready pods as `<other>`, which stays as it is."
    es: Que `<app>` tenga tantos pods listos como `<other>`, sin cambiar este.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <wanted> } } }
      and: [{ like: { target: deployment/<other>, has: { spec: { replicas: <wanted> } } } }]
      stableFor: 1s
hints:
  - en: "`kubectl get` shows a Deployment. Its column `READY` has the number of pods."
    es: "`kubectl get` muestra un Deployment. Su columna `READY` tiene el número de pods."
  - en: "`kubectl scale` takes `deployment`, the name, and the number in `--replicas`."
    es: "`kubectl scale` recibe `deployment`, el nombre y el número en `--replicas`."
solutions:
  - |
    kubectl get deployment <other>
    kubectl scale deployment <app> --replicas=<wanted>
decoys:
  - kubectl scale deployment <other> --replicas=<now>
note:
  en: You say how many pods you want in total. The controllers work out whether to create or delete some.
  es: Tú dices cuántos pods quieres en total. Los controladores calculan si hay que crear o borrar alguno.
