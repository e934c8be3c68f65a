package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

// siteOfPage is the index of ConfigMaps by the Site that controls them.
const siteOfPage = "site"

// publisher makes a ConfigMap of each page of a Site, and tells in the Site's status that it has.
type publisher struct{ client client.Client }

func (p publisher) setUp(made manager.Manager) error {
	p.client = made.GetClient()
	byOwner := func(object client.Object) []string {
		if owner := metav1.GetControllerOf(object); owner != nil && owner.Kind == "Site" {
			return []string{owner.Name}
		}
		return nil
	}
	return first(
		made.GetFieldIndexer().IndexField(context.Background(), &corev1.ConfigMap{}, siteOfPage, byOwner),
		ctrl.NewWebhookManagedBy(made, &site{}).Complete(),
		ctrl.NewControllerManagedBy(made).For(&site{}).Owns(&corev1.ConfigMap{}).Complete(p))
}

func (p publisher) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	wanted := &site{}
	if err := p.client.Get(ctx, request.NamespacedName, wanted); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if !wanted.DeletionTimestamp.IsZero() {
		wanted.Spec.Pages = nil
		if err := p.publish(ctx, wanted); err != nil || !controllerutil.RemoveFinalizer(wanted, finalizer) {
			return reconcile.Result{}, err
		}
		return reconcile.Result{}, p.client.Update(ctx, wanted)
	}
	if controllerutil.AddFinalizer(wanted, finalizer) {
		// The change has it reconciled again.
		return reconcile.Result{}, p.client.Update(ctx, wanted)
	}
	return reconcile.Result{}, first(p.publish(ctx, wanted), p.tell(ctx, wanted))
}

func (p publisher) publish(ctx context.Context, wanted *site) error {
	published := &corev1.ConfigMapList{}
	if err := p.client.List(ctx, published, client.InNamespace(wanted.Namespace), client.MatchingFields{siteOfPage: wanted.Name}); err != nil {
		return err
	}
	for _, old := range published.Items {
		if _, stays := wanted.Spec.Pages[strings.TrimPrefix(old.Name, wanted.Name+"-")]; !stays {
			if err := p.client.Delete(ctx, &old); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
	}
	for name, text := range wanted.Spec.Pages {
		made := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: wanted.Namespace, Name: wanted.Name + "-" + name}}
		if _, err := controllerutil.CreateOrPatch(ctx, p.client, made, func() error {
			made.Data = map[string]string{"text": text, "theme": wanted.Spec.Theme}
			return controllerutil.SetControllerReference(wanted, made, p.client.Scheme())
		}); err != nil {
			return err
		}
	}
	return nil
}

func (p publisher) tell(ctx context.Context, wanted *site) error {
	status := siteStatus{Pages: int32(len(wanted.Spec.Pages)), Conditions: slices.Clone(wanted.Status.Conditions)}
	meta.SetStatusCondition(&status.Conditions, metav1.Condition{
		Type: "Published", Status: metav1.ConditionTrue, Reason: "Made", ObservedGeneration: wanted.Generation})
	applied, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&status)
	if err != nil {
		return err
	}
	kind, err := p.client.GroupVersionKindFor(wanted)
	if err != nil {
		return err
	}
	object := &unstructured.Unstructured{Object: map[string]any{"status": applied}}
	object.SetGroupVersionKind(kind)
	object.SetNamespace(wanted.Namespace)
	object.SetName(wanted.Name)
	return p.client.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner("publisher"), client.ForceOwnership)
}

// operator is what a case with Sites works with: their definition, and where its manager serves the conversions.
type operator struct {
	environment
	definition *apiextensionsv1.CustomResourceDefinition
	webhooks   envtest.WebhookInstallOptions
}

// operated has a case run with a definition of its own.
func operated(run func(context.Context, operator) error) func(context.Context, environment) error {
	return func(ctx context.Context, e environment) error {
		group := e.namespace + ".compatibility.test"
		known, err := siteScheme(group)
		if err != nil {
			return err
		}
		if e.client, err = client.NewWithWatch(e.config, client.Options{Scheme: known}); err != nil {
			return err
		}
		definition, err := defineSites(group)
		if err != nil {
			return err
		}
		webhooks := envtest.WebhookInstallOptions{LocalServingHost: "127.0.0.1"}
		if err := webhooks.PrepWithoutInstalling(); err != nil {
			return err
		}
		if _, err := envtest.InstallCRDs(e.config, envtest.CRDInstallOptions{
			Scheme: known, CRDs: []*apiextensionsv1.CustomResourceDefinition{definition}, WebhookOptions: webhooks}); err != nil {
			return err
		}
		return first(run(ctx, operator{e, definition, webhooks}), webhooks.Cleanup())
	}
}

// lead has a manager with the reconciler and the conversions run while a case does.
func (o operator) lead(ctx context.Context, while func(context.Context) error) error {
	tweak := func(options *manager.Options) {
		o.elect(options)
		options.Scheme = o.client.Scheme()
		options.WebhookServer = webhook.NewServer(webhook.Options{
			Host: o.webhooks.LocalServingHost, Port: o.webhooks.LocalServingPort, CertDir: o.webhooks.LocalServingCertDir})
	}
	return o.manage(ctx, tweak, publisher{}.setUp, func(ctx context.Context, _ manager.Manager) error { return while(ctx) })
}

// published waits until a Site's status tells that the reconciler has seen its last change, and compares its pages,
// "name=text", with what there is.
func (o operator) published(ctx context.Context, name string, pages ...string) error {
	return eventually(ctx, func() error {
		seen, made := &oldSite{}, &corev1.ConfigMapList{}
		if err := first(o.client.Get(ctx, o.key(name), seen), o.client.List(ctx, made, client.InNamespace(o.namespace))); err != nil {
			return err
		}
		var found []string
		for _, object := range made.Items {
			if metav1.IsControlledBy(&object, seen) {
				found = append(found, strings.TrimPrefix(object.Name, name+"-")+"="+object.Data["text"])
			}
		}
		condition := meta.FindStatusCondition(seen.Status.Conditions, "Published")
		return first(
			expect(slices.Equal(found, pages), "%s has the pages %v", name, found),
			expect(condition != nil && condition.ObservedGeneration == seen.Generation && int(seen.Status.Pages) == len(pages),
				"the status of generation %d: %+v", seen.Generation, seen.Status))
	})
}

// undefine deletes the definition, and with it the Sites: they are gone when the reconciler has cleaned up.
func (o operator) undefine(ctx context.Context) error {
	if err := o.client.Delete(ctx, o.definition); err != nil {
		return err
	}
	return eventually(ctx, func() error {
		made := &corev1.ConfigMapList{}
		if err := o.client.List(ctx, made, client.InNamespace(o.namespace)); err != nil {
			return err
		}
		gone := o.client.Get(ctx, client.ObjectKeyFromObject(o.definition), &apiextensionsv1.CustomResourceDefinition{})
		return first(
			expect(apierrors.IsNotFound(gone), "the definition: %v", gone),
			expect(len(made.Items) == 0, "%d pages are left", len(made.Items)))
	})
}

func (o operator) oldSite(name string, pages ...page) *oldSite {
	return &oldSite{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: name}, Spec: oldSiteSpec{pages}}
}

// operatorOfTwoVersions has Sites changed in either version.
func operatorOfTwoVersions(ctx context.Context, o operator) error {
	return o.lead(ctx, func(ctx context.Context) error {
		if err := first(
			o.client.Create(ctx, o.oldSite("a", page{"about", "us"}, page{"home", "hello"})),
			o.published(ctx, "a", "about=us", "home=hello")); err != nil {
			return err
		}
		newer := &site{}
		if err := o.client.Get(ctx, o.key("a"), newer); err != nil {
			return err
		}
		was := newer.DeepCopy()
		delete(newer.Spec.Pages, "about")
		newer.Spec.Pages["news"], newer.Spec.Theme = "none", "dark"
		if err := first(o.client.Patch(ctx, newer, client.MergeFrom(was)), o.published(ctx, "a", "home=hello", "news=none")); err != nil {
			return err
		}
		if err := eventually(ctx, func() error {
			older := &oldSite{}
			if err := o.client.Get(ctx, o.key("a"), older); err != nil {
				return err
			}
			older.Spec.Pages[1].Text = "some"
			return o.client.Update(ctx, older)
		}); err != nil {
			return err
		}
		// What drifts is restored.
		home := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: "a-home"}}
		if err := first(
			o.published(ctx, "a", "home=hello", "news=some"),
			o.client.Delete(ctx, home),
			o.published(ctx, "a", "home=hello", "news=some"),
			o.client.Get(ctx, o.key("a"), newer),
			o.client.Get(ctx, o.key("a-home"), home)); err != nil {
			return err
		}
		// A status without a change is not stored: the reconciler would be called again, without end.
		told := &site{}
		if err := first(publisher{o.client}.tell(ctx, newer), o.client.Get(ctx, o.key("a"), told)); err != nil {
			return err
		}
		return first(
			expect(told.ResourceVersion == newer.ResourceVersion, "the same status is stored again"),
			expect(newer.Spec.Theme == "dark" && len(newer.Annotations) == 0, "after a change in the old version: %+v", newer),
			expect(home.Data["theme"] == "dark", "the page: %v", home.Data),
			o.undefine(ctx))
	})
}

// operatorCleansUp deletes a Site, whose pages the reconciler deletes before its finalizer is gone.
func operatorCleansUp(ctx context.Context, o operator) error {
	return o.lead(ctx, func(ctx context.Context) error {
		gone, stays := o.oldSite("gone", page{"home", "hello"}), o.oldSite("stays", page{"home", "hello"})
		if err := first(
			o.client.Create(ctx, gone), o.client.Create(ctx, stays),
			o.published(ctx, "gone", "home=hello"), o.published(ctx, "stays", "home=hello")); err != nil {
			return err
		}
		watcher, err := o.client.Watch(ctx, &siteList{}, client.InNamespace(o.namespace), client.MatchingFields{"metadata.name": "gone"})
		if err != nil {
			return err
		}
		defer watcher.Stop()
		if err := o.client.Delete(ctx, &site{ObjectMeta: gone.ObjectMeta}); err != nil {
			return err
		}
		var last *site
		for event := range watcher.ResultChan() {
			seen, typed := event.Object.(*site)
			if !typed {
				return fmt.Errorf("%s %+v", event.Type, event.Object)
			}
			last = seen
			if event.Type == "DELETED" {
				break
			}
		}
		page := o.client.Get(ctx, o.key("gone-home"), &corev1.ConfigMap{})
		return first(
			expect(last != nil && last.DeletionTimestamp != nil && last.Spec.Pages["home"] == "hello", "last seen: %+v", last),
			expect(apierrors.IsNotFound(page), "its page: %v", page),
			o.published(ctx, "stays", "home=hello"),
			o.undefine(ctx))
	})
}

// operatorRestarts changes Sites while there is no manager, and so nobody who converts.
func operatorRestarts(ctx context.Context, o operator) error {
	changed, gone := o.oldSite("changed", page{"home", "hello"}), o.oldSite("gone", page{"home", "hello"})
	if err := o.lead(ctx, func(ctx context.Context) error {
		return first(
			o.client.Create(ctx, changed), o.client.Create(ctx, gone),
			o.published(ctx, "changed", "home=hello"), o.published(ctx, "gone", "home=hello"))
	}); err != nil {
		return err
	}
	if err := first(
		o.client.Delete(ctx, gone),
		o.client.Get(ctx, o.key("gone"), gone),
		o.client.Get(ctx, o.key("changed"), changed)); err != nil {
		return err
	}
	changed.Spec.Pages[0].Text = "good evening"
	if err := o.client.Update(ctx, changed); err != nil {
		return err
	}
	unconverted := o.client.Get(ctx, o.key("changed"), &site{})
	if err := expect(unconverted != nil && strings.Contains(unconverted.Error(), "conversion webhook for "), "without a webhook: %v", unconverted); err != nil {
		return err
	}
	return o.lead(ctx, func(ctx context.Context) error {
		return first(
			o.published(ctx, "changed", "home=good evening"),
			eventually(ctx, func() error {
				left := o.client.Get(ctx, o.key("gone"), gone)
				return expect(apierrors.IsNotFound(left), "deleted before the restart: %v", left)
			}),
			o.undefine(ctx))
	})
}

// operatorLeavesOldVersion goes the way of an upgrade: new objects are stored in the new version, then the old objects
// too, and the old version is removed.
func operatorLeavesOldVersion(ctx context.Context, o operator) error {
	return o.lead(ctx, func(ctx context.Context) error {
		if err := first(o.client.Create(ctx, o.oldSite("a", page{"home", "hello"})), o.published(ctx, "a", "home=hello")); err != nil {
			return err
		}
		define := func(change func(*apiextensionsv1.CustomResourceDefinition)) error {
			was := o.definition.DeepCopy()
			change(o.definition)
			return o.client.Patch(ctx, o.definition, client.MergeFrom(was))
		}
		if err := define(func(definition *apiextensionsv1.CustomResourceDefinition) {
			definition.Spec.Versions[0].Storage, definition.Spec.Versions[1].Storage = false, true
		}); err != nil {
			return err
		}
		if err := eventually(ctx, func() error {
			if err := o.client.Get(ctx, client.ObjectKeyFromObject(o.definition), o.definition); err != nil {
				return err
			}
			return expect(len(o.definition.Status.StoredVersions) == 2, "stored: %v", o.definition.Status.StoredVersions)
		}); err != nil {
			return err
		}
		withoutOld := func(definition *apiextensionsv1.CustomResourceDefinition) {
			definition.Spec.Versions = definition.Spec.Versions[1:]
			definition.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.NoneConverter}
		}
		refused := define(withoutOld)
		if err := expect(apierrors.IsInvalid(refused), "the old version is removed too early: %v", refused); err != nil {
			return err
		}
		// An update without a change has an object stored in the new version.
		rewritten := &site{}
		if err := eventually(ctx, func() error {
			if err := o.client.Get(ctx, o.key("a"), rewritten); err != nil {
				return err
			}
			return o.client.Update(ctx, rewritten)
		}); err != nil {
			return err
		}
		if err := o.client.Get(ctx, client.ObjectKeyFromObject(o.definition), o.definition); err != nil {
			return err
		}
		was := o.definition.DeepCopy()
		o.definition.Status.StoredVersions = []string{"v1"}
		if err := first(o.client.Status().Patch(ctx, o.definition, client.MergeFrom(was)), define(withoutOld)); err != nil {
			return err
		}
		return first(
			eventually(ctx, func() error {
				old := o.client.Get(ctx, o.key("a"), &oldSite{})
				return expect(apierrors.IsNotFound(old), "the old version: %v", old)
			}),
			o.client.Get(ctx, o.key("a"), rewritten),
			expect(rewritten.Spec.Pages["home"] == "hello", "in the new version: %+v", rewritten.Spec),
			o.undefine(ctx))
	})
}
