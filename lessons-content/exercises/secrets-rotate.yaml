title: { en: A new token for a running pod, es: Un token nuevo para un pod en marcha }
skills: [secrets]
study: [first-secret]
minutes: 3
find: [<user>]
draw: { old new: 100..999 }
setup: |
  k create secret generic <secret> --from-literal=user=<user> --from-literal=token=<word>-<old>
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
          image: busybox:1.37
          command: [sh, -c, 'while true; do echo "using the token that ends in \${API_TOKEN##*-}"; sleep 2; done']
          env:
          - name: API_TOKEN
            valueFrom:
              secretKeyRef:
                name: <secret>
                key: token
        terminationGracePeriodSeconds: 1
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [secret/<secret>, deployment/<app>]
text:
  en: The Deployment `<app>` takes its token from the Secret `<secret>`. That token has expired, and the new one is `<fresh>-<new>`. Other programs need the rest of the Secret.
  es: El Deployment `<app>` toma su token del Secret `<secret>`. Ese token ha caducado, y el nuevo es `<fresh>-<new>`. Otros programas necesitan el resto del Secret.
goals:
  stored:
    en: The Secret has the new token, and all else that it had.
    es: Que el Secret tenga el token nuevo, y todo lo demás que tenía.
    check: { like: { target: secret/<secret>, has: { stringData: { token: <fresh>-<new>, user: <user> } } }, stableFor: 1s }
  used:
    en: "`<app>` uses the new token, from the Secret."
    es: Que `<app>` use el token nuevo, tomado del Secret.
    check:
      log: { pods: default/<app>-, has: ends in <new>, within: 4s }
      and:
        - like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ env: [{ name: API_TOKEN, valueFrom: { secretKeyRef: { name: <secret>, key: token } } }] }] } } } } }
      stableFor: 1s
hints:
  - en: First read the Secret with `-o yaml`, and decode what has to stay with `base64 -d`. Then delete it, and create it with one `--from-literal` for each key.
    es: Lee primero el Secret con `-o yaml`, y decodifica con `base64 -d` lo que debe quedar. Después bórralo, y créalo con un `--from-literal` por cada clave.
  - en: A container gets its variables only when it starts. `kubectl rollout` can replace the pods.
    es: Un contenedor solo recibe sus variables al arrancar. `kubectl rollout` puede sustituir los pods.
solutions:
  - |
    kubectl get secret <secret> -o yaml
    kubectl delete secret <secret>
    kubectl create secret generic <secret> --from-literal=user=<user> --from-literal=token=<fresh>-<new>
    kubectl rollout restart deployment/<app>
alsoWrong: { "rollout restart": "rollout status" }
note:
  en: Changing a Secret starts no rollout. Until its pods are replaced, a program keeps the value that it started with.
  es: Cambiar un Secret no inicia un rollout. Hasta que se sustituyen sus pods, un programa conserva el valor con el que arrancó.
