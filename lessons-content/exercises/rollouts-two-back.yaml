title: { en: The version before was no better, es: La versión anterior no era mejor }
skills: [rollouts]
study: [rolling-update]
minutes: 3
find: [<good>]
draw: { good: 110..390, bad: 410..690, worse: 710..990 }
cluster: |
  workers: 1
  images:
    shop/<app>:1.<good>: { listens: [80], logs: [prices loaded] }
    shop/<app>:1.<bad>: { listens: [80], logs: ["error: the price list is empty"] }
    shop/<app>:1.<worse>: { listens: [80], logs: ["error: cannot read the price list"] }
setup: k create deployment <app> --image=shop/<app>:1.<good>; k rollout status deployment/<app>
breaks: for build in <bad> <worse>; do k set image deployment/<app> <app>=shop/<app>:1.$build; k rollout status deployment/<app>; done
settle: 2s
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` had a release that lost the prices, and then another that did not bring them back. Nobody remembers which image ran before those two. Return to it.
  es: El Deployment `<app>` tuvo una versión que perdió los precios, y después otra que no los recuperó. Nadie recuerda qué imagen corría antes de esas dos. Vuelve a ella.
goals:
  restored:
    en: The same Deployment runs the version that logs `prices loaded`.
    es: El mismo Deployment, en la versión que escribe `prices loaded`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "shop/<app>:1.<good>" }] } } } } }
      stableFor: 1s
hints:
  - en: Each earlier version keeps its ReplicaSet. `kubectl get replicasets -o wide` shows their images and their age.
    es: Cada versión anterior conserva su ReplicaSet. `kubectl get replicasets -o wide` muestra sus imágenes y su edad.
  - en: Undoing twice only returns to where you began. Roll out the oldest image with `kubectl set image`.
    es: Deshacer dos veces solo te devuelve al punto de partida. Despliega la imagen más antigua con `kubectl set image`.
solutions:
  - |
    kubectl get replicasets -o wide
    kubectl set image deployment/<app> <app>=shop/<app>:1.<good>
decoys:
  - kubectl rollout undo deployment/<app>; sleep 5; kubectl rollout undo deployment/<app>
shortCuts: { recreate: refuse }
note:
  en: An undo is a rollout too, so a second one undoes the first. To go further back, set the old image, or give `rollout undo` a `--to-revision` from `rollout history`.
  es: Deshacer también es un rollout, así que hacerlo otra vez anula el primero. Para ir más atrás, pon la imagen antigua, o da a `rollout undo` un `--to-revision` de `rollout history`.
