# Installs kubeadm 1.37 on this machine.
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update > /dev/null
apt-get install -y --allow-change-held-packages kubeadm=1.37.3-* > /dev/null
apt-mark hold kubeadm > /dev/null
kubeadm version -o short
