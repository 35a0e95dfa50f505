package shop

import (
	"context"
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apps "k8s.io/client-go/applyconfigurations/apps/v1"
	core "k8s.io/client-go/applyconfigurations/core/v1"
	meta "k8s.io/client-go/applyconfigurations/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

const (
	defaultImage = "nginx:1.27"
	fieldOwner   = client.FieldOwner("shop-operator")
)

// Setup adds the controller and both webhooks to a manager.
func Setup(manager ctrl.Manager) error {
	controller := reconcile.AsReconciler(manager.GetClient(), reconciler{manager.GetClient()})
	return errors.Join(
		ctrl.NewControllerManagedBy(manager).For(&Shop{}).Owns(&appsv1.Deployment{}).Complete(controller),
		ctrl.NewWebhookManagedBy(manager, &Shop{}).WithDefaulter(webhooks{}).WithValidator(webhooks{}).Complete(),
	)
}

type reconciler struct{ client.Client }

func (r reconciler) Reconcile(ctx context.Context, shop *Shop) (ctrl.Result, error) {
	deployment := deploymentOf(shop)
	if err := r.Apply(ctx, deployment, fieldOwner, client.ForceOwnership); err != nil {
		return ctrl.Result{}, err
	}
	before := shop.DeepCopyObject().(*Shop)
	shop.Status.Ready = deployment.Status != nil && deployment.Status.ReadyReplicas != nil
	return ctrl.Result{}, client.IgnoreNotFound(r.Status().Patch(ctx, shop, client.MergeFrom(before)))
}

func deploymentOf(shop *Shop) *apps.DeploymentApplyConfiguration {
	labels := map[string]string{"shop": shop.Name}
	owner := meta.OwnerReference().WithAPIVersion(groupVersion.String()).WithKind("Shop").
		WithName(shop.Name).WithUID(shop.UID).WithController(true)
	podName := core.EnvVarSource().WithFieldRef(core.ObjectFieldSelector().WithFieldPath("metadata.name"))
	container := core.Container().WithName("web").WithImage(shop.Spec.Image).
		WithEnv(core.EnvVar().WithName("POD").WithValueFrom(podName))
	return apps.Deployment(shop.Name, shop.Namespace).WithOwnerReferences(owner).WithSpec(apps.DeploymentSpec().
		WithSelector(meta.LabelSelector().WithMatchLabels(labels)).
		WithTemplate(core.PodTemplateSpec().WithLabels(labels).WithSpec(core.PodSpec().WithContainers(container))))
}

type webhooks struct{}

// Default gives an image to a new Shop, which has no creation time yet.
func (webhooks) Default(_ context.Context, shop *Shop) error {
	if shop.CreationTimestamp.IsZero() && shop.Spec.Image == "" {
		shop.Spec.Image = defaultImage
	}
	return nil
}

func (webhooks) ValidateCreate(_ context.Context, shop *Shop) (admission.Warnings, error) {
	if !strings.Contains(shop.Spec.Image, ":") {
		return nil, errors.New("the image needs a tag")
	}
	return nil, nil
}

func (w webhooks) ValidateUpdate(ctx context.Context, _, shop *Shop) (admission.Warnings, error) {
	return w.ValidateCreate(ctx, shop)
}

func (webhooks) ValidateDelete(context.Context, *Shop) (admission.Warnings, error) {
	return nil, nil
}
