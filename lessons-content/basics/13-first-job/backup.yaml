apiVersion: batch/v1
kind: Job
metadata:
  name: backup
spec:
  completions: 3
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: backup
        image: cafe/backup:1.0
