title: { en: A CronJob, es: Un CronJob }
certs: [CKAD/workload-types]
weight: 6
study: [first-job, two-hours-late]
skills: [jobs]
draw: { hour: 13..23, minute: [10, 15, 30, 45], kept: 4..9, deadline: [30, 45, 90] }
namespace: <ns>
goals:
  schedule:
    en: Create the CronJob `<cron>`, which runs `date` in `busybox:1.37` every day at <hour>:<minute>.
    es: Crea el CronJob `<cron>`, que ejecuta `date` en `busybox:1.37` todos los días a las <hour>:<minute>.
    check:
      like:
        target: cronjob/<ns>/<cron>
        has:
          spec:
            suspend: false
            schedule: { $any: ["<minute> <hour> * * *", "<minute> <hour> */1 * *", "<minute> <hour> * * 0-6"] }
            jobTemplate: { spec: { template: { spec: { containers: [{ image: "busybox:1.37", $any: [{ command: { $has: date } }, { args: { $has: date } }] }] } } } }
    diagnosis: |
      cron=$(kubectl -n <ns> get cronjob <cron> -o json) || exit
      seen=$(echo "$cron" | jq -r '.spec.jobTemplate.spec.template.spec.containers[] | .command + .args // [] | join(" ")')
      [[ $seen == *date* ]] ||
        found "As its command, the container has %s, not date." \
          "El comando de su contenedor es %s, no date." "$seen"
  history:
    en: Two runs never overlap, and <kept> successful Jobs are kept.
    es: Dos ejecuciones nunca se solapan, y se conservan <kept> Jobs correctos.
    check: { like: { target: cronjob/<ns>/<cron>, has: { spec: { concurrencyPolicy: { $any: [Forbid, Replace] }, successfulJobsHistoryLimit: <kept> } } } }
  deadline:
    en: A Job is stopped after <deadline> seconds.
    es: Cada Job debe detenerse a los <deadline> segundos.
    check:
      like:
        target: cronjob/<ns>/<cron>
        has: { spec: { jobTemplate: { spec: { activeDeadlineSeconds: <deadline> } } } }
  once:
    en: Run it once now, as the Job `<job>`.
    es: Ejecútalo una vez ahora, como el Job `<job>`.
    check: { like: { target: job/<ns>/<job>, has: { metadata: { ownerReferences: [{ name: <cron> }] }, status: { succeeded: 1 } } } }
solutions:
  - |
    kubectl -n <ns> create cronjob <cron> --image=busybox:1.37 --schedule='<minute> <hour> * * *' -- date
    kubectl -n <ns> patch cronjob <cron> -p '
    spec:
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: <kept>
      jobTemplate: { spec: { activeDeadlineSeconds: <deadline> } }'
    kubectl -n <ns> create job <job> --from=cronjob/<cron>
alsoWrong: { <minute> <hour> *: <minute> * * }
