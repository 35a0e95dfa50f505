title: { en: One route is missing, es: Falta una ruta }
skills: [pod-network]
study: [pod-network, hand-pod-network]
cluster: small
draw:
  loss:
    - node-2 ip route del 10.244.1.0/24
    - node-3 ip route del 10.244.1.0/24
    - node-1 ip route del 10.244.3.0/24
    - node-2 ip route del 10.244.3.0/24
    - node-3 ip route del 10.244.2.0/24
settle: 6s
setup: |
  k run client --image=curlimages/curl:8.11.1 --overrides='{"spec":{"nodeName":"node-1"}}' --command -- sleep infinity
  k run two --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'
  k run three --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-3"}}'
picture: [pod/client, pod/two, nodes]
text:
  en: The pods of node-N have the range 10.244.N.0/24. `client` runs on node-1, `two` on node-2, and `three` on node-3. You run `ssh <loss>`. Which pods still answer `client` at their address?
  es: Los pods de node-N tienen el rango 10.244.N.0/24. `client` corre en node-1, `two` en node-2 y `three` en node-3. Ejecutas `ssh <loss>`. ¿Qué pods siguen respondiendo a `client` en su dirección?
options:
  both: { en: both, es: los dos, shows: "two=200 three=200" }
  two: { en: only `two`, es: solo `two`, shows: "two=200 three=000" }
  three: { en: only `three`, es: solo `three`, shows: "two=000 three=200" }
  neither: { en: neither, es: ninguno, shows: "two=000 three=000" }
run:
  - ssh <loss>
  - for name in two three; do kubectl exec client -- curl -m 1 -so /dev/null -w "$name=%{http_code} " $(kubectl get pod $name -o jsonpath='{.status.podIP}') 2> /dev/null; done | xargs
hints:
  - { en: "Follow each request, and then its answer. Which node needs a route to which range?", es: "Sigue cada petición, y luego su respuesta. ¿Qué nodo necesita una ruta a qué rango?" }
note:
  en: The caller's node needs a route to the server's range, and the server's node needs one back to the caller's. No other route matters.
  es: El nodo de quien llama necesita una ruta al rango del servidor, y el del servidor, una de vuelta. Ninguna otra ruta importa.
