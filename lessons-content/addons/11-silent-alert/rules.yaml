apiVersion: v1
kind: ConfigMap
metadata:
  name: rules
data:
  cafe.yml: |
    groups:
      - name: cafe
        rules:
          - alert: OrdersDown
            expr: up{app="orders"} == 0
            for: 15s
            annotations:
              summary: Nobody can order.
