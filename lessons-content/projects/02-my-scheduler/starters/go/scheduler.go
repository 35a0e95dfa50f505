package main

import (
	"context"
	"log"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	listers "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

type scheduler struct {
	client kubernetes.Interface
	// A lister reads from a cache, which a watch keeps up to date. Never change an object that it returns.
	pods  listers.PodLister
	nodes listers.NodeLister
}

// newScheduler says which events put a pod into the queue.
func newScheduler(client kubernetes.Interface, factory informers.SharedInformerFactory, queue podQueue) (*scheduler, error) {
	pods, nodes := factory.Core().V1().Pods(), factory.Core().V1().Nodes()
	_, err := pods.Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(object any) { queue.Add(cache.MetaObjectToName(object.(*v1.Pod))) },
	})
	return &scheduler{client: client, pods: pods.Lister(), nodes: nodes.Lister()}, err
}

// schedule gets one name from the queue at a time. After an error, it gets that name again.
func (s *scheduler) schedule(ctx context.Context, name cache.ObjectName) error {
	pod, err := s.pods.Pods(name.Namespace).Get(name.Name)
	if apierrors.IsNotFound(err) {
		return nil
	} else if err != nil {
		return err
	}
	if pod.Namespace != "default" || pod.Spec.NodeName != "" {
		return nil
	}
	log.Println(pod.Name, "has no node")
	// s.client.CoreV1().Pods(pod.Namespace).Bind sends a v1.Binding. s.nodes.List(labels.Everything()) returns the nodes.
	return nil
}
