title: { en: A new Deployment does not start, es: Un Deployment nuevo no arranca }
skills: [controllers]
study: [frozen-manager]
minutes: 3
find: [<component>, <wrong>]
draw: { component: [scheduler, controller-manager], wrong: [cfg, config, yaml] }
settle: 3s
breaks: |
  ssh cp-1 sed -i /--kubeconfig/s/[.]conf/.<wrong>/ /etc/kubernetes/manifests/kube-<component>.yaml
  sleep 25
  k create deployment <app> --image=nginx:1.27 --replicas=2
picture: [api-server, deployment/<app>]
text:
  en: The new Deployment `<app>` is correct, but none of its pods runs. Find the component that does not do its part, and repair it on `cp-1`.
  es: El nuevo Deployment `<app>` es correcto, pero no corre ninguno de sus pods. Busca el componente que no hace su parte y arréglalo en `cp-1`.
goals:
  running:
    en: The control plane works, and both pods of `<app>` are Ready.
    es: Que el control plane funcione, con los dos pods de `<app>` listos.
    check:
      podsReady: { selector: app=<app>, count: 2, of: deployment/<app> }
      and: [{ process: { process: cp-1/kube-<component> } }]
      stableFor: 1s
hints:
  - { en: "If there are no pods, suspect the controller manager. If they are Pending, suspect the scheduler. Both run in `kube-system`.", es: "Si no hay pods, sospecha del controller manager. Si están en Pending, del scheduler. Los dos corren en `kube-system`." }
  - { en: "Its `logs` name a file. Compare that with `/etc/kubernetes`, and correct the manifest in `/etc/kubernetes/manifests`.", es: Sus `logs` nombran un archivo. Compáralo con `/etc/kubernetes` y corrige el manifiesto en `/etc/kubernetes/manifests`. }
solutions:
  - |
    kubectl -n kube-system logs kube-<component>-cp-1
    ssh cp-1 sed -i s/<component>.<wrong>/<component>.conf/ /etc/kubernetes/manifests/kube-<component>.yaml
note:
  en: "`kube-<component>` looked for its kubeconfig in a file that does not exist, and exited. When it is back, it reads the current state and catches up by itself."
  es: "`kube-<component>` buscaba su kubeconfig en un archivo que no existe, y terminaba. Al volver, lee el estado actual y se pone al día solo."
