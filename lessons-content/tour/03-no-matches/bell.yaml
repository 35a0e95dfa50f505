apiVersion: batch/v1beta1
kind: CronJob
metadata: { name: bell }
spec:
  schedule: "0 8 * * 1-5" # at 08:00, from Monday to Friday
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: bell
              image: busybox:1.36
              command: [echo, "RIIING!"]
