title: { en: A Job with parallel pods, es: Un Job con pods en paralelo }
certs: [CKAD/workload-types]
weight: 5
study: [first-job, two-hours-late]
skills: [jobs]
draw: { count: 4..6, parallel: 2..3, retries: 1..4 }
namespace: <ns>
goals:
  job:
    en: Create the Job `<job>` with the image `busybox:1.37`. Each pod prints `<word>` and ends.
    es: Crea el Job `<job>` con la imagen `busybox:1.37`. Cada pod imprime `<word>` y termina.
    check:
      like: { target: job/<ns>/<job>, has: { spec: { template: { spec: { containers: [{ image: "busybox:1.37" }] } } } } }
      and: [{ log: { pods: <ns>/<job>-, has: <word> } }]
  counts:
    en: The Job completes <count> times, with <parallel> pods at a time.
    es: El Job debe completarse <count> veces, con <parallel> pods a la vez.
    check: { like: { target: job/<ns>/<job>, has: { spec: { completions: <count>, parallelism: <parallel> }, status: { succeeded: <count> } } } }
  retries:
    en: The Job’s limit of retries is <retries>.
    es: El límite de reintentos del Job debe ser <retries>.
    check: { like: { target: job/<ns>/<job>, has: { spec: { backoffLimit: <retries> } } } }
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: batch/v1
    kind: Job
    metadata: { name: <job> }
    spec:
      completions: <count>
      parallelism: <parallel>
      backoffLimit: <retries>
      template:
        spec:
          restartPolicy: Never
          containers:
            - { name: main, image: "busybox:1.37", command: [echo, <word>] }
    EOF
alsoRight: { "command: [echo, <word>]": "args: [sh, -c, 'echo <word>']" }
decoys: ["kubectl -n <ns> create job <job> --image=busybox:1.37 -- echo <word>"]
