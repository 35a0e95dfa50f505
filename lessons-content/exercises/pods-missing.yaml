title: { en: Some did not come back, es: Algunos no volvieron }
skills: [pods]
study: [first-pod]
minutes: 2
find: [<d>, <e>]
draw: { a b c d e: [1, 2, 3, 4, 5], image: ["nginx:1.28", "redis:7", "httpd:2.4"] }
setup: for number in <a> <b> <c>; do k run <app>-$number --image=<image> --annotations=owner=web-team; done
settle: 8s
picture: [node/node-1]
text:
  en: There should be five pods of the image `<image>`, named `<app>-` and a number from one to five. Somebody has deleted some. Bring those back; the others are in use.
  es: Debería haber cinco pods de la imagen `<image>`, llamados `<app>-` y un número del uno al cinco. Alguien borró algunos. Recupéralos; los demás están en uso.
goals:
  complete:
    en: All five pods run `<image>`, and those that were left are untouched.
    es: Que los cinco pods ejecuten `<image>`, sin tocar los que quedaban.
    check:
      objects:
        kind: pods
        where:
          metadata: { name: { $any: [<app>-1, <app>-2, <app>-3, <app>-4, <app>-5] } }
          spec: { containers: [{ image: "<image>" }] }
          status: { containerStatuses: [{ ready: true }] }
        count: 5
      # A pod that was deleted and started again lacks the annotation.
      and: [{ objects: { kind: pods, where: { metadata: { annotations: { owner: web-team } } }, count: 3 } }]
      stableFor: 1s
hints:
  - en: A deleted pod leaves no trace in the list. See with `kubectl get` which ones are there.
    es: Un pod borrado no deja rastro en la lista. Mira con `kubectl get` cuáles hay.
  - en: Start each missing pod with `kubectl run`, its name and `--image`.
    es: Arranca cada pod que falta con `kubectl run`, su nombre y `--image`.
solutions:
  - |
    kubectl get pods
    kubectl run <app>-<d> --image=<image>
    kubectl run <app>-<e> --image=<image>
decoys:
  - kubectl delete pods --all; for number in 1 2 3 4 5; do kubectl run <app>-$number --image=<image>; done
note:
  en: Nothing watches over a pod that you started with `kubectl run`. Once it is deleted, somebody has to notice and start it again.
  es: Nada vigila un pod que arrancaste con `kubectl run`. Si se borra, alguien tiene que darse cuenta y arrancarlo de nuevo.
