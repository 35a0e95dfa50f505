title: { en: Pods that stay, es: Pods que se mantienen }
skills: [deployments]
study: [first-deployment]
minutes: 1
draw: { count: 2..4, image: ["nginx:1.28", "redis:7", "httpd:2.4"] }
settle: 0s
picture: [deployment/<app>]
text:
  en: The application `<app>` needs <count> equal pods of the image `<image>`. If one is deleted, another must take its place.
  es: La aplicación `<app>` necesita <count> pods iguales con la imagen `<image>`. Si se borra uno, otro debe ocupar su lugar.
goals:
  running:
    en: The Deployment `<app>` has <count> Ready pods of `<image>`.
    es: Un Deployment `<app>` con <count> pods listos de `<image>`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "<image>" }] } } } } }
      stableFor: 1s
hints:
  - en: "`kubectl run` starts a single pod. For other kinds of object there is `kubectl create`."
    es: "`kubectl run` arranca un solo pod. Para otros tipos de objeto existe `kubectl create`."
  - en: "`kubectl create deployment` takes a name, `--image` and `--replicas`."
    es: "`kubectl create deployment` recibe un nombre, `--image` y `--replicas`."
solutions:
  - kubectl create deployment <app> --image=<image> --replicas=<count>
alsoWrong: { " --replicas=<count>": "" }
note:
  en: The Deployment keeps that number of pods, whatever happens to them. Without `--replicas`, it has one.
  es: El Deployment mantiene ese número de pods, pase lo que pase con ellos. Sin `--replicas`, tiene uno.
