apiVersion: batch/v1
kind: Job
metadata:
  name: invoices
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: invoices
        image: cafe/invoices:1.0
        env:
        - name: MOTNH
          value: march
