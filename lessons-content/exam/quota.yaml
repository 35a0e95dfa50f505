title: { en: A quota and default requests, es: Una cuota y requests por defecto }
certs: [CKAD/quotas, CKA/pod-placement]
weight: 5
study: [must-specify, two-of-eight]
skills: [quotas]
draw: { pods: 4..12, cpus: 1..3, cpu: [50, 100, 200], memory: [128, 256, 512] }
namespace: <ns>
goals:
  quota:
    en: Create the ResourceQuota `<quota>`. It allows <pods> pods, whose CPU requests add up to at most <cpus>.
    es: Crea la ResourceQuota `<quota>`. Permite <pods> pods, cuyos requests de CPU suman como mucho <cpus>.
    check:
      like:
        target: resourcequota/<ns>/<quota>
        has: { spec: { hard: { $any: [{ requests.cpu: <cpus> }, { cpu: <cpus> }] }, $any: [{ hard: { pods: <pods> } }, { hard: { count/pods: <pods> } }] } }
  defaults:
    en: Create the LimitRange `<range>`. A container without resources gets a CPU request of `<cpu>m` and a memory limit of `<memory>Mi`.
    es: Crea el LimitRange `<range>`. Un contenedor sin resources recibe un request de CPU de `<cpu>m` y un límite de memoria de `<memory>Mi`.
    check:
      like: { target: limitrange/<ns>/<range>, has: { spec: { limits: [{ type: Container, defaultRequest: { cpu: <cpu>m } }, { default: { memory: <memory>Mi } }] } } }
solutions:
  - |
    kubectl -n <ns> create quota <quota> --hard=pods=<pods>,requests.cpu=<cpus>
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: LimitRange
    metadata: { name: <range> }
    spec:
      limits:
        - type: Container
          defaultRequest: { cpu: <cpu>m }
          default: { memory: <memory>Mi }
    EOF
alsoRight: { requests.cpu=<cpus>: cpu=<cpus>000m }
alsoWrong: { requests.cpu: limits.cpu }
