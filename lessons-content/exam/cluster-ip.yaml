title: { en: A Service inside the cluster, es: Un Service dentro del clúster }
certs: [CKA/service-types, CKAD/services]
weight: 4
study: [first-service, service-selector]
skills: [services]
draw: { port: 3000..3999, target: 8001..8099 }
namespace: <ns>
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<page> -listen=:<target>
  k run <client> --image=busybox:1.37 -- sleep infinity
goals:
  service:
    en: Create the ClusterIP Service `<service>` with the port <port>.
    es: Crea el Service ClusterIP `<service>` con el puerto <port>.
    check: { like: { target: service/<ns>/<service>, has: { spec: { type: ClusterIP, ports: [{ port: <port> }] } } } }
  reached:
    en: It leads to the port on which the pods of the Deployment `<app>` listen. You can test it from the pod `<client>`.
    es: Debe llevar al puerto en el que escuchan los pods del Deployment `<app>`. Puedes probarlo desde el pod `<client>`.
    check:
      endpoints: { target: service/<ns>/<service>, of: [deployment/<ns>/<app>] }
      and: [{ reach: { from: pod/<ns>/<client>, to: "http://<service>:<port>/", says: <page> } }]
  name:
    en: Write the Service’s fully qualified DNS name to `/opt/answer`.
    es: Escribe el nombre DNS completo del Service en `/opt/answer`.
    check:
      succeeds: |
        [ -e /opt/answer ] || missing /opt/answer
        seen=$(xargs < /opt/answer); name=<service>.<ns>.svc.cluster.local
        echo "$seen" | grep -qxF -e $name -e $name. ||
          found "The file /opt/answer says %s, not $name." "El archivo /opt/answer dice %s, no $name." "$(lines /opt/answer)"
solutions:
  - |
    kubectl -n <ns> describe deployment <app>
    kubectl -n <ns> expose deployment <app> --name=<service> --port=<port> --target-port=<target>
    echo <service>.<ns>.svc.cluster.local > /opt/answer
alsoWrong: { " --target-port=<target>": "", .svc.cluster.local: "" }
