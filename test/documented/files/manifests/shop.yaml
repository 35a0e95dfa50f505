apiVersion: v1
kind: Namespace
metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: baseline } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: report, namespace: shop }
spec:
  template:
    spec: { restartPolicy: Never, hostPID: true, containers: [{ name: report, image: busybox }] }
---
apiVersion: batch/v1beta1
kind: CronJob
metadata: { name: old }
---
a: [
