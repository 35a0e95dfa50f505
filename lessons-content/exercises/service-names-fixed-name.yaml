title: { en: A name that the program insists on, es: Un nombre que el programa exige }
skills: [service-names]
study: [service-names]
minutes: 2
find: [<name>]
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "12 items in stock\n" } }
setup: |
  k create deployment <app> --image=shop/<app>:1.0
  k expose deployment <app> --port=80 --target-port=5000
breaks: k run <caller> --image=curlimages/curl:8.11.1 --annotations=vendor=acme --command -- sh -c 'while true; do curl -sS -m 3 http://<name>/ 2>&1; echo next try in 3 s; sleep 3; done'
settle: 5s
picture: [pod/<caller>, service/<name>, deployment/<app>]
text:
  en: The pod `<caller>` should get the stock from the Deployment `<app>`, but logs only errors. It runs a program that your team bought and cannot change. Make its calls work. A command's `--help` lists its flags.
  es: El pod `<caller>` debería recibir las existencias del Deployment `<app>`, pero solo escribe errores. Ejecuta un programa comprado, que tu equipo no puede cambiar. Haz que sus llamadas funcionen. El `--help` de un comando lista sus flags.
goals:
  answered:
    en: The same pod `<caller>` gets the stock, and the Service `<app>` still works.
    es: Que el mismo pod `<caller>` reciba las existencias y el Service `<app>` siga funcionando.
    check:
      reach: { from: pod/<caller>, to: "http://<name>/", says: in stock }
      and:
        - like: { target: pod/<caller>, ready: true, has: { metadata: { annotations: { vendor: acme } } } }
        - reach: { from: pod/<caller>, to: "http://<app>/", says: in stock }
      stableFor: 1s
hints:
  - en: Its log says which name it calls. What gives a name to DNS?
    es: Su log dice a qué nombre llama. ¿De dónde saca el DNS sus nombres?
  - en: Pods may have several Services. `kubectl expose` takes `--name`; use the ports of the Service that exists. DNS may need 30 seconds.
    es: Unos pods pueden tener varios Services. `kubectl expose` acepta `--name`; usa los puertos del Service que ya existe. El DNS puede tardar 30 segundos.
solutions:
  - |
    kubectl logs <caller> --tail=2
    kubectl describe service <app>
    kubectl expose deployment <app> --name=<name> --port=80 --target-port=5000
decoys:
  - kubectl create deployment <name> --image=shop/<app>:1.0
note:
  en: The program calls `<name>`. A DNS name comes from a Service, so a second Service gives the same pods a second name.
  es: El programa llama a `<name>`. Un nombre DNS viene de un Service, así que un segundo Service da a los mismos pods un segundo nombre.
