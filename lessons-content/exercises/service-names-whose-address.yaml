title: { en: "Whose address is that?", es: "¿De quién es esa dirección?" }
skills: [service-names]
study: [service-names]
minutes: 2
find: [<service>, <port>]
draw: { host a b c: 20..99, port: 8001..8099 }
setup: |
  serve() {
    k run $1 --image=hashicorp/http-echo:1.0 -- "-text=$3"
    k expose pod $1 --port=<port> --target-port=5678 --cluster-ip=10.96.0.$2
  }
  serve <service> <host> '12 items in stock'; serve <first> <a> '3 open orders'; serve <second> <b> '7 new reviews'; serve <third> <c> '2 free tables'
  cat > <caller>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <caller>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <caller>
    template:
      metadata:
        labels:
          app: <caller>
      spec:
        containers:
        - name: <caller>
          image: curlimages/curl:8.11.1
          command: [sh, -c, 'while true; do curl -sS -m 3 \$STOCK_URL; sleep 1; done']
          env:
          - name: STOCK_URL
            value: http://10.96.0.<host>:<port>
        terminationGracePeriodSeconds: 1
  EOF
  k apply -f <caller>.yaml
picture: [deployment/<caller>, service/<service>]
text:
  en: The Deployment `<caller>`, from `<caller>.yaml`, works today. Tonight all Services will be created again, and will get other addresses. Make sure that it still works tomorrow.
  es: El Deployment `<caller>`, de `<caller>.yaml`, hoy funciona. Esta noche se volverán a crear todos los Services, y recibirán otras direcciones. Asegúrate de que mañana siga funcionando.
goals:
  named:
    en: "`<caller>` logs the same answer as before, and depends on no address."
    es: Que `<caller>` escriba la misma respuesta, sin depender de una dirección.
    check:
      like: { target: deployment/<caller>, ready: true, has: { spec: { template: { spec: { containers: { $not: { $has: "10." } } } } } } }
      and:
        - log: { pods: default/<caller>-, has: in stock, within: 3s }
        - like: { target: deployment/<caller>, has: { spec: { template: { spec: { containers: { $has: <service> } } } } } }
      stableFor: 5s
hints:
  - en: The file has an address in `STOCK_URL`. `kubectl get services` shows whose it is.
    es: El archivo tiene una dirección en `STOCK_URL`. `kubectl get services` muestra de quién es.
  - en: Put that Service's name in the place of the address with `nano`, keep the port, and apply the file.
    es: Pon con `nano` el nombre de ese Service en lugar de la dirección, conserva el puerto y aplica el archivo.
solutions:
  - |
    grep value: <caller>.yaml
    kubectl get services
    sed -i 's|//.*|//<service>:<port>|' <caller>.yaml   # nano <caller>.yaml
    kubectl apply -f <caller>.yaml
alsoWrong: { "<service>:<port>": "<service>" }
shortCuts: { withoutFile: right }
note:
  en: DNS turns a name into whatever address its Service has now. It does not supply the port, so that stays in the URL unless it is 80.
  es: El DNS convierte un nombre en la dirección que tenga su Service en ese momento. No aporta el puerto, así que este sigue en la URL salvo que sea el 80.
