title: { en: A Job that has given up, es: Un Job que se rindió }
skills: [jobs]
study: [first-job]
minutes: 2
find: [<minor>]
draw: { minor: 1..9 }
cluster: |
  workers: 1
  images:
    shop/export:1.0: { logs: ["error: the data is too new for this version; use shop/export:1.<minor>"], exits: { code: 1, after: 1s } }
    shop/export:1.<minor>: { logs: [exported 58 orders], exits: { after: 2s } }
breaks: k create job <job> --image=shop/export:1.0 --dry-run=client -o json | jq '.spec.backoffLimit = 0' | k create -f -
picture: [job/<job>]
text:
  en: The Job `<job>` should have exported the orders, but it has failed. Find out why, and get the work done by a Job of the same name.
  es: El Job `<job>` debía exportar los pedidos, pero ha fallado. Averigua por qué y consigue que un Job con el mismo nombre haga el trabajo.
goals:
  exported:
    en: The Job `<job>` has completed the export.
    es: Que el Job `<job>` complete la exportación.
    check:
      like: { target: job/<job>, has: { status: { conditions: [{ type: Complete, status: "True" }] } } }
      and:
        - log: { pods: default/<job>-, has: exported 58 orders }
        - like: { target: job/<job>, has: { spec: { template: { spec: { containers: [{ image: "shop/export:1.<minor>" }] } } } } }
      stableFor: 1s
hints:
  - en: The failed pod is still there, and so is its log. `kubectl logs` accepts `job/NAME`.
    es: El pod que falló sigue ahí, y su log también. `kubectl logs` acepta `job/NOMBRE`.
  - en: A Job's pod template cannot be changed. Delete the Job, and use `kubectl create job` with `--image`.
    es: El template de un Job no se puede cambiar. Borra el Job y usa `kubectl create job` con `--image`.
solutions:
  - |
    kubectl logs job/<job>
    kubectl delete job <job>
    kubectl create job <job> --image=shop/export:1.<minor>
decoys:
  - kubectl set image job/<job> <job>=shop/export:1.<minor>
note:
  en: "The image was too old. A Job that has failed never tries again, and its template is fixed, so you replace it. Read the log first: it goes with the Job."
  es: "La imagen era demasiado vieja. Un Job que ha fallado no lo intenta más, y su template es fijo, así que se sustituye. Lee antes el log: se borra con el Job."
