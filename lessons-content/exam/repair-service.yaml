title: { en: A Service without an answer, es: Un Service que no responde }
certs: [CKA/services-and-networking, CKAD/services]
weight: 5
study: [service-selector, wrong-door]
skills: [services]
draw: { port wrong: 8001..8099 }
namespace: <ns>
breaks: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<page> -listen=:<port>
  k create service clusterip <service> --tcp=80:<wrong>
  k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: The pod `<client>` gets no answer from `http://<service>`. Change only the Service.
  es: El pod `<client>` no recibe respuesta de `http://<service>`. Cambia solo el Service.
goals:
  endpoints:
    en: Its endpoints must be the pods of the Deployment `<app>`, whatever their revision.
    es: Sus endpoints deben ser los pods del Deployment `<app>`, sea cual sea su revisión.
    check:
      endpoints: { target: service/<ns>/<service>, of: [deployment/<ns>/<app>] }
      and: [{ like: { target: service/<ns>/<service>, has: { spec: { selector: { pod-template-hash: null } } } } }]
  reached:
    en: The request must succeed.
    es: La petición debe funcionar.
    check:
      reach: { from: pod/<ns>/<client>, to: "http://<service>/", says: <page> }
      and:
        - succeeds: |
            kubectl -n <ns> get deployment <app> -o json | jq -e '.metadata.generation == 1 and (.spec | tostring | contains("-listen=:<port>"))' ||
              found 'The Deployment <app> was changed or restarted, but only the Service may change.' 'El Deployment <app> se cambió o se reinició, pero solo puede cambiar el Service.'
        - endpoints: { target: service/<ns>/<service>, of: [deployment/<ns>/<app>] }
solutions:
  - |
    kubectl -n <ns> set selector service <service> app=<app>
    kubectl -n <ns> patch service <service> -p '{"spec":{"ports":[{"port":80,"targetPort":<port>}]}}'
alsoWrong:
  ":<port>": ":80"
  app=<app>: pod-template-hash=$(kubectl -n <ns> get rs -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')
decoys:
  - |
    kubectl -n <ns> set selector service <service> app=<app>
    kubectl -n <ns> get deployment <app> -o yaml | sed s/=:<port>/=:<wrong>/ | kubectl replace -f -
