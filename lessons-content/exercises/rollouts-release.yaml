title: { en: Release the next version, es: Publica la siguiente versión }
skills: [rollouts]
study: [rolling-update]
minutes: 2
draw: { minor: 1..9, container: [server, main, site] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [80], logs: [version 1.0 started] }
    shop/<app>:1.<minor>: { listens: [80], logs: [version 1.<minor> started] }
setup: k create deployment <app> --image=shop/<app>:1.0 --replicas=2 --dry-run=client -o json | jq '.spec.template.spec.containers[0].name = "<container>"' | k create -f -
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` runs version 1.0 in its container `<container>`. Move it to the image `shop/<app>:1.<minor>`, without taking it down.
  es: El Deployment `<app>` ejecuta la versión 1.0 en su contenedor `<container>`. Pásalo a la imagen `shop/<app>:1.<minor>`, sin dejarlo fuera de servicio.
goals:
  released:
    en: The same Deployment has 2 Ready pods of `shop/<app>:1.<minor>`.
    es: Que el mismo Deployment tenga 2 pods listos de `shop/<app>:1.<minor>`.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { replicas: 2, strategy: { type: RollingUpdate }, template: { spec: { containers: [{ name: <container>, image: "shop/<app>:1.<minor>" }] } } } }
      stableFor: 1s
hints:
  - en: A change to the pod template starts a rollout. `kubectl set image` makes that change.
    es: Un cambio en el template de los pods inicia un rollout. `kubectl set image` hace ese cambio.
  - en: It takes `deployment/NAME`, and then `CONTAINER=IMAGE`.
    es: Recibe `deployment/NOMBRE` y después `CONTENEDOR=IMAGEN`.
solutions:
  - |
    kubectl set image deployment/<app> <container>=shop/<app>:1.<minor>
    kubectl rollout status deployment/<app>
alsoWrong: { "<container>=": "<app>=" }
shortCuts: { recreate: refuse }
note:
  en: The name before the `=` is that of the container, not of the Deployment. Old pods go only as new ones become Ready.
  es: El nombre antes del `=` es el del contenedor, no el del Deployment. Los pods viejos solo se van a medida que los nuevos están listos.
