title: { en: It cannot wait until tonight, es: No puede esperar a la noche }
skills: [jobs]
study: [first-job]
minutes: 1
find: [<task>]
draw: { hour: 1..5 }
setup: k create cronjob <task> --image=busybox:1.37 --schedule='30 <hour> * * *' -- echo sent the report to <team>
settle: 0s
picture: [cronjob/<task>, job/<job>]
text:
  en: A CronJob sends a report every night, but today it is needed at once. Run the same task now, as a Job named `<job>`. `kubectl create job --help` lists the flags.
  es: Un CronJob envía un informe cada noche, pero hoy hace falta ya. Ejecuta la misma tarea ahora, como un Job llamado `<job>`. `kubectl create job --help` lista los flags.
goals:
  sent:
    en: The Job `<job>` has sent the report. The CronJob keeps its schedule.
    es: Que el Job `<job>` envíe el informe y el CronJob conserve su horario.
    check:
      like: { target: job/<job>, has: { status: { conditions: [{ type: Complete, status: "True" }] } } }
      and:
        - log: { pods: default/<job>-, has: sent the report to <team> }
        - like: { target: cronjob/<task>, has: { spec: { schedule: "30 <hour> * * *", suspend: { $not: true } } } }
      stableFor: 1s
hints:
  - en: "`kubectl get cronjobs` shows its name. The task is more than its image: it also has a command."
    es: "`kubectl get cronjobs` muestra su nombre. La tarea es más que su imagen: también tiene un comando."
  - en: "`kubectl create job` copies the whole task with `--from=cronjob/NAME`. If your Job exists already, delete it first."
    es: "`kubectl create job` copia la tarea entera con `--from=cronjob/NOMBRE`. Si tu Job ya existe, bórralo antes."
solutions:
  - |
    kubectl get cronjobs
    kubectl create job <job> --from=cronjob/<task>
alsoWrong: { "--from=cronjob/<task>": "--image=busybox:1.37" }
note:
  en: A CronJob holds the template of a Job, and `--from` copies it. That is also how you test a CronJob without waiting.
  es: Un CronJob contiene el template de un Job, y `--from` lo copia. Así también se prueba un CronJob sin esperar.
