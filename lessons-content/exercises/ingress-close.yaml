title: { en: Not for the public, es: No es para el público }
skills: [ingress]
study: [first-ingress]
minutes: 3
find: [<first>, <second>, <front>]
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in <front> <admin>; do
    k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text="page of $app"
    k expose deployment $app --port=80 --target-port=5678
  done
  k create ingress <first> --rule='<site>.example/*=<front>:80' --rule='<site>.example/<path>*=<admin>:80'
  k create ingress <second> --rule='<other>.example/*=<admin>:80'
  echo '192.168.56.240 <site>.example <other>.example' >> /etc/hosts
picture: [ingress/<first>, service/<front>, service/<admin>]
text:
  en: The Service `<admin>` is meant only for pods in the cluster, but anybody can reach it from outside. Close every way in. The website at `<site>.example` must stay open.
  es: El Service `<admin>` es solo para los pods del clúster, pero cualquiera llega a él desde fuera. Cierra todas las entradas. El sitio web de `<site>.example` debe seguir abierto.
goals:
  closed:
    en: No rule leads to `<admin>`, but it and the website still run.
    es: Que ninguna regla lleve a `<admin>`, sin apagarlo ni apagar el sitio.
    check:
      objects: { kind: ingresses, where: { spec: { $has: <admin> } }, count: 0 }
      and:
        - endpoints: { target: service/<admin>, of: [deployment/<admin>] }
        - reach: { from: laptop, to: "http://<site>.example/news", says: page of <front> }
      stableFor: 1s
hints:
  - en: Without a name, `kubectl describe ingress` shows all rules, each with its Service.
    es: Sin un nombre, `kubectl describe ingress` muestra todas las reglas, cada una con su Service.
  - en: Delete an Ingress that leads only there. From the other one, remove that path with `kubectl edit`, or create it again without it.
    es: Borra el Ingress que solo lleva ahí. Del otro, quita esa ruta con `kubectl edit`, o créalo de nuevo sin ella.
solutions:
  - |
    kubectl describe ingress | grep -E '^Name:|:80'
    kubectl delete ingress <first> <second>
    kubectl create ingress <first> --rule='<site>.example/*=<front>:80'
decoys:
  - kubectl delete ingress <second>
note:
  en: One Ingress had a host for `<admin>`, and the other a path. `kubectl get ingress` shows only the hosts; `describe` shows where each path leads.
  es: Un Ingress tenía un host para `<admin>`, y el otro una ruta. `kubectl get ingress` solo muestra los hosts; `describe` muestra adónde lleva cada ruta.
