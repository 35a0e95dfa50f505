title: { en: A release that does not finish, es: Un despliegue que no termina }
skills: [rollouts]
study: [rolling-update]
minutes: 2
draw: { good: 1..9, bad: ["2.0", "2.1"] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.<good>: { listens: [80], logs: [version 1.<good> started] }
    shop/<app>:2.0: { logs: ["fatal: this build has no templates"], exits: { code: 1, after: 1s } }
setup: |
  k create deployment <app> --image=shop/<app>:1.<good> --replicas=2
  k patch deployment <app> -p '{"spec":{"minReadySeconds":3}}'
breaks: k set image deployment/<app> <app>=shop/<app>:<bad>
picture: [deployment/<app>]
text:
  en: A colleague started a release of the Deployment `<app>` and went home. It has not finished, and nobody can build a new image today. Leave the Deployment in good order.
  es: Un colega empezó a desplegar una versión del Deployment `<app>` y se fue a casa. No ha terminado, y hoy nadie puede construir otra imagen. Deja el Deployment en orden.
goals:
  healthy:
    en: "`<app>` has 2 working pods of its application, and no other."
    es: Justo 2 pods de `<app>`, con su aplicación y funcionando.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: 2, template: { spec: { containers: [{ image: "shop/<app>:1.<good>" }] } } } } }
      stableFor: 1s
hints:
  - en: List the pods. One differs from the others; its events or its log say why.
    es: Lista los pods. Uno es distinto de los demás; sus eventos o su log dicen por qué.
  - en: The version before worked. `kubectl rollout` has a command that returns to it.
    es: La versión anterior funcionaba. `kubectl rollout` tiene un comando para volver a ella.
solutions:
  - |
    kubectl get pods
    kubectl rollout undo deployment/<app>
alsoWrong: { undo: restart }
note:
  en: The pod of version <bad> could not run, so the rollout waited and kept the old pods. It never goes back by itself.
  es: El pod de la versión <bad> no podía funcionar, así que el rollout esperó y conservó los pods viejos. Nunca vuelve atrás por sí solo.
