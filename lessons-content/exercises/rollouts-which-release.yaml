title: { en: "Four releases, one of them bad", es: "Cuatro versiones nuevas, una mala" }
skills: [rollouts]
study: [rolling-update]
minutes: 3
find: [<app>]
cluster: |
  workers: 1
  images:
    shop/*: { listens: [80], logs: [started], http: { /: "ok\n" } }
    shop/<app>:1.0: { listens: [80], logs: [started], http: { /: "ok\n" } }
    shop/<app>:2.0: { listens: [80], logs: [started], http: { /: { status: 500, body: "error: no such template\n" } } }
setup: for name in <app> <first> <second> <third>; do k create deployment $name --image=shop/$name:1.0; done
breaks: |
  for name in <app> <first> <second> <third>; do k set image deployment/$name $name=shop/$name:2.0; done
  for name in <app> <first> <second> <third>; do k rollout status deployment/$name; done
settle: 5s
picture: [deployment/<app>]
text:
  en: Four Deployments got a new version today, and every rollout finished. But one of them now answers with an error on port 80. Find it, and take back only that release. The pods have `curl`.
  es: Hoy cuatro Deployments recibieron una versión nueva, y todos los rollouts terminaron. Pero uno responde ahora con un error en el puerto 80. Encuéntralo y revierte solo ese. Los pods tienen `curl`.
goals:
  reverted:
    en: The failing Deployment runs its earlier version, and the other three keep the new one.
    es: El Deployment que falla en su versión anterior, y los otros tres en la nueva.
    check:
      objects: { kind: deployments, where: { spec: { template: { spec: { containers: [{ image: "shop/<app>:1.0" }] } } } }, count: 1 }
      and:
        - objects: { kind: deployments, where: { spec: { template: { spec: { containers: [{ image: { $has: ":2.0" } }] } } }, status: { readyReplicas: { $not: 0 } } }, count: 3 }
        - like: { target: deployment/<app>, ready: true }
      stableFor: 1s
hints:
  - en: List the Deployments, and ask each one. `kubectl exec` takes `deployment/NAME`, and can run `curl -s localhost`.
    es: Lista los Deployments y pregunta a cada uno. `kubectl exec` acepta `deployment/NOMBRE`, y puede ejecutar `curl -s localhost`.
  - en: "`kubectl rollout undo` takes one Deployment back by one version."
    es: "`kubectl rollout undo` devuelve un Deployment a su versión anterior."
solutions:
  - |
    kubectl get deployments
    kubectl exec deployment/<app> -- curl -s localhost
    kubectl rollout undo deployment/<app>
decoys:
  - for name in <app> <first> <second> <third>; do kubectl rollout undo deployment/$name; done
note:
  en: A rollout only waits for its pods to be Ready; it does not read their answers. After a release, try the application yourself.
  es: Un rollout solo espera a que sus pods estén listos; no lee sus respuestas. Después de desplegar, prueba tú la aplicación.
