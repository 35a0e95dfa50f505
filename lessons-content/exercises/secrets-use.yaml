title: { en: A token for a pod, es: Un token para un pod }
skills: [secrets]
study: [first-secret]
minutes: 3
find: [<word>, <code>]
draw: { code: 100..999, key: [token, api-key, access] }
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: <app>
          image: nginx:1.27
          env:
          - name: API_TOKEN
            value: <word>-<code>
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [secret/<secret>, deployment/<app>]
text:
  en: The file `<app>.yaml` shows the value of `API_TOKEN` to everybody who reads it. Move that value into a new Secret.
  es: El archivo `<app>.yaml` muestra el valor de `API_TOKEN` a cualquiera que lo lea. Pasa ese valor a un Secret nuevo.
goals:
  created:
    en: The Secret `<secret>` holds the value under the key `<key>`.
    es: Que el Secret `<secret>` guarde el valor en la clave `<key>`.
    check:
      like: { target: secret/<secret>, has: { stringData: { <key>: <word>-<code> } } }
      stableFor: 1s
  used:
    en: "`<app>` runs with `API_TOKEN` from the Secret, and its file says so without the value."
    es: Que `<app>` corra con `API_TOKEN` tomada del Secret, y su archivo lo diga sin mostrar el valor.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ env: [{ name: API_TOKEN, valueFrom: { secretKeyRef: { name: <secret>, key: <key> } } }] }] } } } }
      and: [{ manifest: { path: /root/<app>.yaml, target: deployment/<app>, applied: true, lacks: <word>-<code> } }]
      stableFor: 1s
hints:
  - en: The value is at the end of the file. `kubectl create secret generic` takes a name and `--from-literal=KEY=VALUE`.
    es: El valor está al final del archivo. `kubectl create secret generic` recibe un nombre y `--from-literal=CLAVE=VALOR`.
  - en: Replace the line `value:` with `valueFrom:`. Below it comes `secretKeyRef`, and below that `name` and `key`. Then apply the file.
    es: Cambia la línea `value:` por `valueFrom:`. Debajo va `secretKeyRef`, y debajo `name` y `key`. Después aplica el archivo.
solutions:
  - |
    kubectl create secret generic <secret> --from-literal=<key>=<word>-<code>
    sed -i '/value:/d' <app>.yaml   # nano <app>.yaml
    cat >> <app>.yaml <<EOF
              valueFrom:
                secretKeyRef:
                  name: <secret>
                  key: <key>
    EOF
    kubectl apply -f <app>.yaml
note:
  en: The manifest now names only the Secret and its key, so you can share it. The program gets the same variable as before.
  es: Ahora el manifiesto solo nombra el Secret y su clave, así que puedes compartirlo. El programa recibe la misma variable que antes.
