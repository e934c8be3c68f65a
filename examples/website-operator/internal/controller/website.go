// Package controller runs websites.
package controller

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	appsapply "k8s.io/client-go/applyconfigurations/apps/v1"
	coreapply "k8s.io/client-go/applyconfigurations/core/v1"
	metaapply "k8s.io/client-go/applyconfigurations/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	examplev1 "example.com/website-operator/api/v1"
)

// WebsiteReconciler gives each Website a ConfigMap with its page and a Deployment that serves it.
type WebsiteReconciler struct {
	client.Client
}

// SetupWithManager makes the manager call Reconcile when a Website changes or what belongs to it.
func (r *WebsiteReconciler) SetupWithManager(manager ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(manager).
		For(&examplev1.Website{}).
		Owns(&corev1.ConfigMap{}).
		Owns(&appsv1.Deployment{}).
		Complete(r)
}

// Reconcile makes the cluster what the Website says, and its status what the cluster says.
func (r *WebsiteReconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	var website examplev1.Website
	if err := r.Get(ctx, request.NamespacedName, &website); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !website.DeletionTimestamp.IsZero() {
		// What belongs to it is being deleted too.
		return ctrl.Result{}, nil
	}
	for _, object := range []runtime.ApplyConfiguration{page(&website), servers(&website)} {
		if err := r.Apply(ctx, object, client.FieldOwner("website-operator"), client.ForceOwnership); err != nil {
			return ctrl.Result{}, err
		}
	}
	var deployment appsv1.Deployment
	if err := r.Get(ctx, request.NamespacedName, &deployment); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	before := website.DeepCopy()
	website.Status.ReadyReplicas = deployment.Status.ReadyReplicas
	return ctrl.Result{}, r.Status().Patch(ctx, &website, client.MergeFrom(before))
}

func page(website *examplev1.Website) *coreapply.ConfigMapApplyConfiguration {
	return coreapply.ConfigMap(website.Name, website.Namespace).
		WithOwnerReferences(owner(website)).
		WithData(map[string]string{"index.html": website.Spec.HTML})
}

func servers(website *examplev1.Website) *appsapply.DeploymentApplyConfiguration {
	labels := map[string]string{"website": website.Name}
	pod := coreapply.PodSpec().
		WithContainers(coreapply.Container().
			WithName("nginx").
			WithImage("nginx").
			WithVolumeMounts(coreapply.VolumeMount().WithName("page").WithMountPath("/usr/share/nginx/html"))).
		WithVolumes(coreapply.Volume().
			WithName("page").
			WithConfigMap(coreapply.ConfigMapVolumeSource().WithName(website.Name)))
	return appsapply.Deployment(website.Name, website.Namespace).
		WithOwnerReferences(owner(website)).
		WithSpec(appsapply.DeploymentSpec().
			WithReplicas(website.Spec.Replicas).
			WithSelector(metaapply.LabelSelector().WithMatchLabels(labels)).
			WithTemplate(coreapply.PodTemplateSpec().WithLabels(labels).WithSpec(pod)))
}

func owner(website *examplev1.Website) *metaapply.OwnerReferenceApplyConfiguration {
	return metaapply.OwnerReference().
		WithAPIVersion(examplev1.GroupVersion.String()).
		WithKind("Website").
		WithName(website.Name).
		WithUID(website.UID).
		WithController(true).
		WithBlockOwnerDeletion(true)
}
