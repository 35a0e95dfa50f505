title: { en: A caller that gets nothing, es: Un cliente que no recibe nada }
skills: [service-names]
study: [service-names]
minutes: 2
find: [<service>]
draw: { wrong: [<app>, "<service>:5000", 10.96.0.77] }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "12 items in stock\n" } }
setup: |
  k create deployment <app> --image=shop/<app>:1.0
  k expose deployment <app> --name=<service> --port=80 --target-port=5000
breaks: |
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
            value: http://<wrong>
        terminationGracePeriodSeconds: 1
  EOF
  k apply -f <caller>.yaml
settle: 8s
picture: [deployment/<caller>, deployment/<app>]
text:
  en: The Deployment `<caller>`, from `<caller>.yaml`, asks the pods of `<app>` for the stock every second, and logs the answer. It only logs errors. Find out why, and fix it.
  es: El Deployment `<caller>`, de `<caller>.yaml`, pide cada segundo las existencias a los pods de `<app>` y escribe la respuesta en su log. Solo escribe errores. Averigua por qué y arréglalo.
goals:
  answered:
    en: "`<caller>` logs the stock, and calls a name, not an IP address."
    es: Que `<caller>` escriba las existencias, y use un nombre y no una IP.
    check:
      log: { pods: default/<caller>-, has: in stock, within: 3s }
      and:
        - like: { target: deployment/<caller>, ready: true, has: { spec: { template: { spec: { containers: { $not: { $has: "10." } } } } } } }
      stableFor: 5s
hints:
  - en: Read its log. Then compare `STOCK_URL` in the file with `kubectl get services`.
    es: Lee su log. Después compara `STOCK_URL` en el archivo con `kubectl get services`.
  - en: The URL needs the name and the port of the Service. Change it with `nano`, and apply the file.
    es: La URL necesita el nombre y el puerto del Service. Cámbiala con `nano` y aplica el archivo.
solutions:
  - |
    kubectl logs deployment/<caller> --tail=2
    kubectl get services
    sed -i 's|http://<wrong>|http://<service>|' <caller>.yaml   # nano <caller>.yaml
    kubectl apply -f <caller>.yaml
shortCuts: { withoutFile: right }
note:
  en: "It called `<wrong>`, but the Service is `<service>`, on port 80. A caller needs nothing else: not the Deployment's name, the pods' port or an address."
  es: "Llamaba a `<wrong>`, pero el Service es `<service>`, en el puerto 80. Quien llama no necesita más: ni el nombre del Deployment, ni el puerto de los pods, ni una dirección."
