title: { en: Nobody watches this pod, es: Nadie vigila este pod }
skills: [deployments]
study: [first-deployment]
minutes: 2
find: [<app>, <image>]
draw: { image: ["nginx:1.27", "nginx:1.28", "redis:7", "httpd:2.4"], count: 2..3 }
setup: |
  k create deployment <other> --image=nginx:1.27
  k run <app> --image=<image>
settle: 5s
picture: [deployment/<app>]
text:
  en: One pod here would not come back if it were deleted. Replace it with a Deployment that has the pod's name and image, and <count> replicas.
  es: Aquí hay un pod que no volvería si lo borraran. Sustitúyelo por un Deployment con el nombre y la imagen de ese pod, y <count> réplicas.
goals:
  managed:
    en: The new Deployment has <count> Ready pods of the old pod's image.
    es: Un Deployment nuevo con <count> pods listos de la imagen del pod.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "<image>" }] } } } } }
      stableFor: 1s
  removed:
    en: The old pod is gone, and everything else still runs.
    es: Que desaparezca el pod viejo y todo lo demás siga en marcha.
    check:
      objects: { kind: pods, where: { metadata: { ownerReferences: null } }, count: 0 }
      and: [{ like: { target: deployment/<other>, ready: true } }]
      stableFor: 1s
hints:
  - en: Compare the pods with the Deployments. Read the pod's image with `kubectl describe` before you delete it.
    es: Compara los pods con los Deployments. Lee la imagen del pod con `kubectl describe` antes de borrarlo.
  - en: "`kubectl create deployment` takes a name, `--image` and `--replicas`. The old pod needs `kubectl delete`."
    es: "`kubectl create deployment` recibe un nombre, `--image` y `--replicas`. El pod viejo necesita `kubectl delete`."
solutions:
  - |
    kubectl get deployments,pods
    kubectl describe pod <app> | grep Image:
    kubectl create deployment <app> --image=<image> --replicas=<count>
    kubectl delete pod <app>
alsoWrong: { "kubectl delete pod <app>": "" }
note:
  en: A Deployment knows its pods by their labels, not by their names. It made new ones, and left the old pod alone.
  es: Un Deployment reconoce sus pods por sus etiquetas, no por sus nombres. Creó otros nuevos, y no tocó el pod viejo.
