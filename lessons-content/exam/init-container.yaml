title: { en: An init container writes a page, es: Un init container escribe una página }
certs: [CKAD/multi-container-pods, CKAD/volumes]
weight: 6
study: [init-0-of-1]
skills: [sidecars]
draw: { code: 100..999 }
namespace: <ns>
setup: |
  k create deployment <app> --image=nginx:1.27
  k expose deployment <app> --port=80
  k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: The Deployment `<app>` serves the directory `/usr/share/nginx/html`.
  es: El Deployment `<app>` sirve el directorio `/usr/share/nginx/html`.
goals:
  init:
    en: Add the init container `<init>` with the image `busybox:1.37`.
    es: Añade el init container `<init>` con la imagen `busybox:1.37`.
    check: { like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { initContainers: [{ name: <init>, image: "busybox:1.37" }] } } } } } }
  page:
    en: It writes `<word>-<code>` to `index.html` in an emptyDir, so that the pod `<client>` gets this text from `http://<app>`.
    es: Este debe escribir `<word>-<code>` en `index.html`, en un emptyDir, de modo que el pod `<client>` reciba ese texto de `http://<app>`.
    check:
      like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { volumes: [{ emptyDir: {} }], initContainers: [{ $has: index.html, volumeMounts: [{}] }] } } } } }
      and: [{ reach: { from: pod/<ns>/<client>, to: "http://<app>/", says: <word>-<code> } }]
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      seen=$(read_spec '(.containers + .initContainers)[] | select(.name == "<init>") | [.volumeMounts[]?.mountPath] | join(" ")') || exit
      [ -n "$seen" ] ||
        found "The init container <init> mounts no volume, so what it writes is lost." \
          "El init container <init> no monta ningún volumen, así que lo que escribe se pierde."
      seen=$(read_spec '(.containers + .initContainers)[] | select(.name == "nginx") | [.volumeMounts[]?.mountPath] | join(" ")') || exit
      [[ $seen == */usr/share/nginx* ]] ||
        found "The nginx server serves /usr/share/nginx/html, but its container mounts %s." \
          "El servidor nginx sirve /usr/share/nginx/html, pero su contenedor monta %s." "$seen"
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: page, emptyDir: {} }]
          initContainers:
            - name: <init>
              image: busybox:1.37
              command: [sh, -c, "echo <word>-<code> > /page/index.html"]
              volumeMounts: [{ name: page, mountPath: /page }]
          containers:
            - name: nginx
              volumeMounts:
                - { name: page, mountPath: /usr/share/nginx/html }'
alsoWrong: { /usr/share/nginx/html: /page }
