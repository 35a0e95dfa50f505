# Ends the main process of the pod web, and waits a moment.
kubectl exec web -- nginx -s stop 2>/dev/null && echo "nginx stopped"
sleep 15
