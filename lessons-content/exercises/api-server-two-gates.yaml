title: { en: One request and two gates, es: Una petición y dos puertas }
skills: [api-server]
study: [api-server]
minutes: 3
draw: { count: 1..3 }
settle: 1s
setup: |
  k create role deployer --verb=get,create --resource=deployments
  k create role reader --verb=get,list --resource=deployments
  k create rolebinding reader --role=reader --user=<user>
  k create deployment <app> --image=nginx:1.27 --replicas=<count> --dry-run=client -o yaml | sed 's/replicas: /replicas: -/' > app.yaml
picture: [close-up/api-server]
text:
  en: The user `<user>` cannot create the Deployment of `app.yaml`. Try it with `kubectl create --as`, and clear each gate that refuses the request. Use only the roles that exist, as they are.
  es: El usuario `<user>` no consigue crear el Deployment de `app.yaml`. Pruébalo con `kubectl create --as` y resuelve cada puerta que rechace la petición. Usa solo los roles que ya existen, sin cambiarlos.
goals:
  created:
    en: "`<app>` exists, and `<user>` may create Deployments, but not delete them."
    es: Que exista `<app>` y `<user>` pueda crear Deployments, no borrarlos.
    check:
      succeeds: |
        kubectl auth can-i create deployments --as=<user> > /dev/null || found 'The user <user> may not create Deployments.' 'El usuario <user> no puede crear Deployments.'
        ! kubectl auth can-i delete deployments --as=<user> > /dev/null || found 'The user <user> may also delete Deployments.' 'El usuario <user> también puede borrar Deployments.'
        kubectl get deployment <app> > /dev/null 2>&1 || found 'There is no Deployment <app>.' 'No existe el Deployment <app>.'
hints:
  - en: "`Forbidden` comes from authorization, and `invalid` from validation. You see only the first gate that refuses."
    es: "`Forbidden` viene de la autorización, e `invalid`, de la validación. Solo ves la primera puerta que rechaza."
  - en: One of the roles allows `create`, and needs a RoleBinding. The next error names a field of the file.
    es: Uno de los roles permite `create` y necesita un RoleBinding. El siguiente error nombra un campo del archivo.
solutions:
  - |
    kubectl create rolebinding deployer --role=deployer --user=<user>
    sed -i 's/replicas: -/replicas: /' app.yaml
    kubectl create -f app.yaml --as=<user>
shortCuts: { withoutFile: right }
decoys:
  - "sed 's/replicas: -/replicas: /' app.yaml | kubectl create -f -"
  - "kubectl create rolebinding all --clusterrole=edit --user=<user>; sed 's/replicas: -/replicas: /' app.yaml | kubectl create -f - --as=<user>"
note:
  en: Authorization comes before validation, so the 403 hid the 422. A new error after a fix often means that the request got further.
  es: La autorización va antes que la validación, así que el 403 ocultaba el 422. Un error nuevo tras un arreglo suele indicar que la petición llegó más lejos.
