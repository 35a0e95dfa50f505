title: { en: Call it from a pod, es: Llámalo desde un pod }
skills: [service-names]
study: [service-names]
minutes: 2
find: [<service>, <port>, <word>, <code>]
draw: { port: 8001..8099, code: 100..999 }
cluster: |
  workers: 1
  images:
    shop/<app>:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "<word>-<code>\n" } }
setup: |
  k create deployment <app> --image=shop/<app>:1.0
  k expose deployment <app> --name=<service> --port=<port> --target-port=5000
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [pod/client, dns]
text:
  en: The Deployment `<app>` answers HTTP requests with a code word. Find its Service, and call that from the pod `client`, which has `curl`.
  es: El Deployment `<app>` responde a las peticiones HTTP con una palabra clave. Busca su Service y llámalo desde el pod `client`, que tiene `curl`.
goals:
  written:
    en: The file `answer.txt` on your laptop holds the code word.
    es: La palabra clave en el archivo `answer.txt` de tu laptop.
    check: { answer: { path: /root/answer.txt, is: <word>-<code> }, stableFor: 0s }
hints:
  - en: DNS knows the name of the Service, not of the Deployment. `kubectl get services` shows its name and port.
    es: El DNS conoce el nombre del Service, no el del Deployment. `kubectl get services` muestra su nombre y su puerto.
  - en: Run `curl -sS NAME:PORT` in `client` with `kubectl exec`. `> answer.txt` saves what it prints.
    es: Ejecuta `curl -sS NOMBRE:PUERTO` en `client` con `kubectl exec`. `> answer.txt` guarda lo que imprime.
solutions:
  - |
    kubectl get services
    kubectl exec client -- curl -sS <service>:<port> > answer.txt
alsoWrong: { "<service>:": "<app>:" }
note:
  en: A caller needs the name and the port of the Service. The name works only in pods, because your laptop does not ask CoreDNS.
  es: Quien llama necesita el nombre y el puerto del Service. El nombre solo funciona en los pods, porque tu laptop no pregunta a CoreDNS.
