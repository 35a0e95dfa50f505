title: { en: "Which pods run afterwards?", es: "¿Qué pods corren después?" }
skills: [rollouts]
study: [rolling-update]
draw: { tag: ["2.0", "2.1", "3.0"] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [80], logs: [version 1.0 started] }
    shop/<app>:2.0: { listens: [80], logs: [version 2.0 started] }
setup: k create deployment <app> --image=shop/<app>:1.0 --replicas=2
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` has 2 pods of `shop/<app>:1.0`. That image exists in the versions 1.0 and 2.0, and both work. You set the image to `shop/<app>:<tag>`. What do you find ten seconds later?
  es: El Deployment `<app>` tiene 2 pods de `shop/<app>:1.0`. Esa imagen existe en las versiones 1.0 y 2.0, y ambas funcionan. Cambias la imagen a `shop/<app>:<tag>`. ¿Qué encuentras diez segundos después?
options:
  done: { en: "two new pods that work", es: "dos pods nuevos que funcionan", shows: "2/2     2" }
  waits: { en: "two old pods, and a new one that fails", es: "dos pods viejos y uno nuevo que falla", shows: "2/2     1" }
  half: { en: "one old pod, and a new one that fails", es: "un pod viejo y uno nuevo que falla", shows: "1/2" }
  down: { en: "two new pods that fail", es: "dos pods nuevos que fallan", shows: "0/2" }
run:
  - kubectl set image deployment/<app> <app>=shop/<app>:<tag>
  - sleep 10; kubectl get deployment <app>
  - kubectl get pods
hints:
  - en: Does that version exist? And what must happen before an old pod is removed?
    es: ¿Existe esa versión? ¿Y qué tiene que pasar antes de que se quite un pod viejo?
note:
  en: With 2 replicas, a rollout removes an old pod only when a new one is Ready. If none becomes Ready, it waits. `UP-TO-DATE` counts the new pods.
  es: Con 2 réplicas, un rollout solo quita un pod viejo cuando hay uno nuevo listo. Si ninguno llega a estarlo, espera. `UP-TO-DATE` cuenta los pods nuevos.
