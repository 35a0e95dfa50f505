package main

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Website is the kind that crd.yaml defines.
type Website struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              WebsiteSpec   `json:"spec"`
	Status            WebsiteStatus `json:"status"`
}

type WebsiteSpec struct {
	Text     string `json:"text"`
	Replicas int32  `json:"replicas"`
}

type WebsiteStatus struct {
	ReadyReplicas      int32 `json:"readyReplicas"`
	ObservedGeneration int64 `json:"observedGeneration"`
}

type WebsiteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []Website `json:"items"`
}

// DeepCopy keeps your changes out of the cache. If you add a slice, a map or a pointer to a Website, copy it here.
func (w *Website) DeepCopy() *Website {
	return &Website{w.TypeMeta, *w.ObjectMeta.DeepCopy(), w.Spec, w.Status}
}

func (w *Website) DeepCopyObject() runtime.Object { return w.DeepCopy() }

func (l *WebsiteList) DeepCopyObject() runtime.Object {
	list := &WebsiteList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, website := range l.Items {
		list.Items = append(list.Items, *website.DeepCopy())
	}
	return list
}

// addWebsites tells the clients which group, version and kind these Go types stand for.
func addWebsites(scheme *runtime.Scheme) {
	version := schema.GroupVersion{Group: "example.com", Version: "v1"}
	scheme.AddKnownTypes(version, &Website{}, &WebsiteList{})
	metav1.AddToGroupVersion(scheme, version)
}
