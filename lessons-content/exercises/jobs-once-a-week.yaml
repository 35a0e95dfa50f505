title: { en: Six days are missing, es: Faltan seis días }
skills: [jobs]
study: [first-job]
minutes: 2
find: [<task>, <minute>, <hour>]
draw: { hour early: 1..5, minute: [10, 25, 40, 55], weekday: 1..6 }
setup: k create cronjob <other> --image=busybox:1.37 --schedule='15 <early> * * *' -- echo backup saved
breaks: k create cronjob <task> --image=busybox:1.37 --schedule='<minute> <hour> * * <weekday>' -- echo backup saved
settle: 0s
picture: [cronjob/<task>]
text:
  en: Each CronJob here should save a backup every day, but most backups of one of them are missing. Find out why, and fix it. Keep its time of day.
  es: Cada CronJob de aquí debería guardar un respaldo al día, pero a uno le faltan casi todos. Averigua por qué y arréglalo. Conserva su hora.
goals:
  daily:
    en: Each CronJob runs its task daily, at the same time as before.
    es: Que cada CronJob ejecute su tarea a diario, a la hora de antes.
    check:
      like:
        target: cronjob/<task>
        has:
          spec:
            schedule:
              $any:
                - "<minute> <hour> * * *"
                - "<minute> 0<hour> * * *"
                - "<minute> <hour> * * */1"
                - "<minute> <hour> * * 0-6"
                - "<minute> <hour> * * 0,1,2,3,4,5,6"
            suspend: { $not: true }
            jobTemplate: { $has: backup }
      and: [{ like: { target: cronjob/<other>, has: { spec: { schedule: "15 <early> * * *" } } } }]
      stableFor: 1s
hints:
  - en: "`kubectl get cronjobs` shows the schedules: minute, hour, day, month, weekday."
    es: "`kubectl get cronjobs` muestra los horarios: minuto, hora, día, mes y día de la semana."
  - en: "`*` means every one. Change the last part of `schedule` with `kubectl edit`."
    es: "`*` significa todos. Cambia la última parte de `schedule` con `kubectl edit`."
solutions:
  - |
    kubectl get cronjobs
    kubectl patch cronjob <task> -p 'spec: { schedule: "<minute> <hour> * * *" }'   # kubectl edit cronjob <task>
alsoWrong: { "<minute> <hour> *": "* * *" }
note:
  en: The last part of the schedule was `<weekday>`, one day of the week. Unlike a Job, a CronJob can be changed; its next Job follows the change.
  es: La última parte del horario era `<weekday>`, un solo día de la semana. A diferencia de un Job, un CronJob se puede cambiar; su siguiente Job sigue el cambio.
