title: { en: Readiness and liveness probes, es: Sondas de readiness y de liveness }
certs: [CKAD/probes, CKA/self-healing]
weight: 5
study: [first-probes, impatient-probe]
skills: [probes]
draw: { delay: 3..9, period: [4, 5, 6, 15], failures: 4..6 }
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27 --replicas=2
text:
  en: Add two probes to the Deployment `<app>`. Its pods must be Ready afterwards.
  es: Añade dos sondas al Deployment `<app>`. Después, sus pods deben estar listos.
goals:
  readiness:
    en: A readiness probe requests `/` on port 80 by HTTP, first after <delay> seconds, then every <period> seconds.
    es: Una sonda de readiness debe pedir `/` por HTTP en el puerto 80, primero a los <delay> segundos y luego cada <period>.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: <delay>, periodSeconds: <period> } }] } } } }
  liveness:
    en: A liveness probe opens a TCP connection to port 80. The container restarts after <failures> failures in a row.
    es: Una sonda de liveness debe abrir una conexión TCP al puerto 80. El contenedor debe reiniciarse tras <failures> fallos seguidos.
    check:
      like:
        target: deployment/<ns>/<app>
        has: { spec: { template: { spec: { containers: [{ livenessProbe: { tcpSocket: { port: 80 }, failureThreshold: <failures> } }] } } } }
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          containers:
            - name: nginx
              readinessProbe:
                httpGet: { path: /, port: 80 }
                initialDelaySeconds: <delay>
                periodSeconds: <period>
              livenessProbe:
                tcpSocket: { port: 80 }
                failureThreshold: <failures>'
alsoRight: { "tcpSocket: { port: 80 }\n            failureThreshold: <failures>": "tcpSocket: { port: web }\n            failureThreshold: <failures>\n          ports: [{ name: web, containerPort: 80 }]" }
alsoWrong: { "/, port: 80": "/, port: 8080" }
