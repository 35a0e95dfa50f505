title: { en: Done and started again, es: Termina y vuelve a empezar }
skills: [jobs]
study: [first-job]
minutes: 2
find: [<tag>]
draw: { tag: ["1.4", "2.1", "3.2"] }
cluster: |
  workers: 1
  images:
    shop/import:<tag>: { logs: [imported 31 products], exits: { after: 2s } }
breaks: k create deployment <app> --image=shop/import:<tag>
picture: [job/<app>]
text:
  en: "`<app>` should import the products once. Its program reports success, and yet it runs again and again. Replace `<app>` with the right kind of object, with the same name and image."
  es: "`<app>` debería importar los productos una vez. Su programa termina bien, y aun así se ejecuta una y otra vez. Sustituye `<app>` por el tipo de objeto adecuado, con el mismo nombre y la misma imagen."
goals:
  once:
    en: The import is complete, and would have been retried after a failure.
    es: Que la importación termine, y que se reintente si falla.
    check:
      like:
        target: job/<app>
        has:
          spec: { backoffLimit: { $not: 0 }, template: { spec: { containers: [{ image: "shop/import:<tag>", command: null }] } } }
          status: { conditions: [{ type: Complete, status: "True" }] }
      stableFor: 1s
  stopped:
    en: Whatever keeps starting the import is gone.
    es: Que desaparezca lo que arranca la importación una y otra vez.
    check: { objects: { kind: deployments, count: 0 }, stableFor: 1s }
hints:
  - en: A Deployment restarts a program that exits, also after a success. Read its image with `kubectl describe`.
    es: Un Deployment reinicia un programa que termina, aunque termine bien. Lee su imagen con `kubectl describe`.
  - en: Delete the Deployment. `kubectl create job` takes a name and `--image`.
    es: Borra el Deployment. `kubectl create job` recibe un nombre y `--image`.
solutions:
  - |
    kubectl describe deployment <app> | grep Image:
    kubectl delete deployment <app>
    kubectl create job <app> --image=shop/import:<tag>
alsoWrong: { "kubectl create job": "kubectl run" }
note:
  en: A Deployment is for programs that never end. A Job runs a pod until it succeeds once, and then leaves it alone.
  es: Un Deployment es para programas que nunca terminan. Un Job ejecuta un pod hasta que sale bien una vez, y después lo deja en paz.
