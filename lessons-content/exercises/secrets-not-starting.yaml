title: { en: "The password is there, the pod is not", es: "La contraseña está, el pod no" }
skills: [secrets]
study: [first-secret]
minutes: 2
find: [<wrong>]
draw: { key wrong: [db_password, PASSWORD, db-password, passwd] }
setup: k create secret generic <secret> --from-literal=<key>=<word>
breaks: |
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
          image: postgres:17
          env:
          - name: POSTGRES_PASSWORD
            valueFrom:
              secretKeyRef:
                name: <secret>
                key: <wrong>
  EOF
  k apply -f <app>.yaml
settle: 8s
picture: [deployment/<app>]
text:
  en: The database `<app>`, from `<app>.yaml`, does not start. Its password is in the Secret `<secret>`, which other programs use too. Get it running, and leave the Secret as it is.
  es: La base de datos `<app>`, de `<app>.yaml`, no arranca. Su contraseña está en el Secret `<secret>`, que también usan otros programas. Ponla en marcha sin tocar el Secret.
goals:
  running:
    en: "`<app>` runs, with its password from the unchanged Secret."
    es: Que `<app>` corra con la contraseña del Secret, sin modificarlo.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: <secret>, key: <key> } } }] }] } } } }
      and: [{ like: { target: secret/<secret>, has: { stringData: { <key>: <word>, <wrong>: null } } } }]
      stableFor: 3s
hints:
  - en: Read the pod's events with `kubectl describe`. It also lists the keys of a Secret.
    es: Lee los eventos del pod con `kubectl describe`. También lista las claves de un Secret.
  - en: "`key` in the file must be a key of the Secret. Correct it with `nano`, and apply the file."
    es: "`key`, en el archivo, debe ser una clave del Secret. Corrígelo con `nano` y aplica el archivo."
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -3
    kubectl describe secret <secret>
    sed -i 's/key: <wrong>/key: <key>/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The pod asked for the key `<wrong>`, but the Secret has `<key>`. A missing key stops a container from starting, as a missing Secret does.
  es: El pod pedía la clave `<wrong>`, pero el Secret tiene `<key>`. Una clave que falta impide que arranque el contenedor, igual que un Secret que falta.
