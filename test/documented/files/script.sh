kubectl get nodes -o name | wc -l
exit 4
