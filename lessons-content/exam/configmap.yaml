title: { en: A ConfigMap as variable and file, es: Un ConfigMap como variable y archivo }
certs: [CKA/configuration, CKAD/configmaps]
weight: 6
study: [first-configmap, config-error]
skills: [configmaps]
draw: { workers: 2..32 }
namespace: <ns>
setup: |
  echo workers=<workers> > /opt/app.ini
  k create deployment <app> --image=nginx:1.27
goals:
  map:
    en: Create the ConfigMap `<config>` with the key `mode` set to `<mode>`, and the key `app.ini` from the file `/opt/app.ini`.
    es: Crea el ConfigMap `<config>`. Su clave `mode` lleva el valor `<mode>`, y su clave `app.ini`, el archivo `/opt/app.ini`.
    check: { like: { target: configmap/<ns>/<config>, has: { data: { mode: <mode>, app.ini: { $has: workers=<workers> } } } } }
  variable:
    en: In the Deployment `<app>`, take the variable `APP_MODE` from the key `mode`.
    es: En el Deployment `<app>`, toma la variable `APP_MODE` de la clave `mode`.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ env: [{ name: APP_MODE, valueFrom: { configMapKeyRef: { name: <config>, key: mode } } }] }] } } } }
  file:
    en: Mount the ConfigMap there, so that the pod can read `/etc/<app>/app.ini`.
    es: Monta allí el ConfigMap, de modo que el pod pueda leer `/etc/<app>/app.ini`.
    check:
      like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { volumes: { $has: <config> } } } } } }
      and:
        - succeeds: |
            kubectl -n <ns> exec deployment/<app> -- cat /etc/<app>/app.ini | grep -qx workers=<workers> && exit
            seen=$(kubectl -n <ns> exec deployment/<app> -- cat /etc/<app>/app.ini) ||
              found "The pod cannot read /etc/<app>/app.ini. It mounts %s." \
                "El pod no puede leer /etc/<app>/app.ini. Monta %s." \
                "$(kubectl -n <ns> get deployment <app> -o jsonpath='{..mountPath}')"
            found "In the pod, /etc/<app>/app.ini says %s, without workers=<workers>." \
              "En el pod, /etc/<app>/app.ini dice %s, sin workers=<workers>." "$seen"
solutions:
  - |
    kubectl -n <ns> create configmap <config> --from-literal=mode=<mode> --from-file=/opt/app.ini
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: config, configMap: { name: <config> } }]
          containers:
            - name: nginx
              volumeMounts: [{ name: config, mountPath: /etc/<app> }]
              env:
                - name: APP_MODE
                  valueFrom:
                    configMapKeyRef: { name: <config>, key: mode }'
alsoRight: { "mountPath: /etc/<app>": "mountPath: /etc/<app>/app.ini, subPath: app.ini" }
alsoWrong: { "mountPath: /etc/<app>": "mountPath: /etc/<app>/app.ini" }
