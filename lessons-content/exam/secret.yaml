title: { en: A Secret for a pod, es: Un Secret para un pod }
certs: [CKA/configuration, CKAD/secrets]
weight: 5
study: [first-secret, right-password]
skills: [secrets]
draw: { code: 1000..9999 }
namespace: <ns>
goals:
  secret:
    en: Create the Secret `<secret>` with `user=<user>` and `password=<word>-<code>`.
    es: Crea el Secret `<secret>` con `user=<user>` y `password=<word>-<code>`.
    check:
      like: { target: secret/<ns>/<secret>, has: { stringData: { user: <user>, password: <word>-<code> } } }
  variable:
    en: Create the pod `<app>` with the image `nginx:1.27`. It takes the variable `DB_PASSWORD` from the key `password`.
    es: Crea el pod `<app>` con la imagen `nginx:1.27`. Toma la variable `DB_PASSWORD` de la clave `password`.
    check:
      like:
        target: pod/<ns>/<app>
        ready: true
        has: { spec: { containers: [{ image: "nginx:1.27", env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: <secret>, key: password } } }] }] } }
  files:
    en: The pod also has the Secret’s keys as files in `/etc/<dir>`.
    es: El pod debe tener además las claves del Secret como archivos en `/etc/<dir>`.
    check:
      like: { target: pod/<ns>/<app>, has: { spec: { volumes: [{ $any: [{ secret: { secretName: <secret> } }, { projected: { sources: [{ secret: { name: <secret> } }] } }] }] } } }
      and:
        - succeeds: |
            kubectl -n <ns> exec <app> -- cat /etc/<dir>/user /etc/<dir>/password ||
              found "The pod cannot read user and password in /etc/<dir>. It mounts %s." \
                "El pod no puede leer user y password en /etc/<dir>. Monta %s." \
                "$(kubectl -n <ns> get pod <app> -o jsonpath='{..mountPath}' | xargs -n 1 | grep -v serviceaccount | sort -u)"
    diagnosis: |
      seen=$(kubectl -n <ns> get pod <app> -o jsonpath='{..secret.secretName} {..secret.name}') || exit
      echo "$seen" | xargs -n 1 | grep -qx <secret> ||
        found "No volume of the pod has the Secret <secret>. Secrets in its volumes: %s." \
          "Ningún volumen del pod tiene el Secret <secret>. Secrets en sus volúmenes: %s." "$seen"
solutions:
  - |
    kubectl -n <ns> create secret generic <secret> --from-literal=user=<user> --from-literal=password=<word>-<code>
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: Pod
    metadata: { name: <app> }
    spec:
      volumes: [{ name: secret, secret: { secretName: <secret> } }]
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: secret, mountPath: /etc/<dir> }]
          env:
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef: { name: <secret>, key: password }
    EOF
alsoWrong: { "password=<word>-<code>": "password=$(printf <word>-<code> | base64)" }
decoys:
  - |
    kubectl -n <ns> create secret generic <secret> --from-literal=user=<user> --from-literal=password=<word>-<code>
    kubectl -n <ns> create configmap <secret> --from-literal=user=<user> --from-literal=password=<word>-<code>
    kubectl -n <ns> run <app> --image=nginx:1.27 --overrides='{"spec":{"volumes":[{"name":"s","configMap":{"name":"<secret>"}}],"containers":[{"name":"web","image":"nginx:1.27","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"<secret>","key":"password"}}}],"volumeMounts":[{"name":"s","mountPath":"/etc/<dir>"}]}]}}'
