package main

import (
	"context"
	"fmt"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"compatibility/newest/harbor"
)

func boatDefinition() *apiextensionsv1.CustomResourceDefinition {
	version := func(name, title string, storage bool) apiextensionsv1.CustomResourceDefinitionVersion {
		spec := apiextensionsv1.JSONSchemaProps{Type: "object", Properties: map[string]apiextensionsv1.JSONSchemaProps{
			title: {Type: "string"}, "crew": {Type: "integer"},
		}}
		return apiextensionsv1.CustomResourceDefinitionVersion{Name: name, Served: true, Storage: storage,
			Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
				Type: "object", Properties: map[string]apiextensionsv1.JSONSchemaProps{"spec": spec},
			}}}
	}
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "boats." + harbor.Group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: harbor.Group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{
				Plural: "boats", Singular: "boat", Kind: "Boat", ListKind: "BoatList"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{
				version("v1", "name", true), version("v1beta1", "title", false)},
		},
	}
}

// boatWebhooks are the configurations of the webhooks for v1, which also get the objects of v1beta1.
func boatWebhooks() envtest.WebhookInstallOptions {
	none := admissionv1.SideEffectClassNone
	at := func(path string) admissionv1.WebhookClientConfig {
		return admissionv1.WebhookClientConfig{
			Service: &admissionv1.ServiceReference{Namespace: "default", Name: "harbor", Path: &path}}
	}
	rules := []admissionv1.RuleWithOperations{{
		Operations: []admissionv1.OperationType{admissionv1.OperationAll},
		Rule:       admissionv1.Rule{APIGroups: []string{harbor.Group}, APIVersions: []string{"v1"}, Resources: []string{"boats"}},
	}}
	return envtest.WebhookInstallOptions{
		MutatingWebhooks: []*admissionv1.MutatingWebhookConfiguration{{
			ObjectMeta: metav1.ObjectMeta{Name: "harbor"},
			Webhooks: []admissionv1.MutatingWebhook{{
				Name: "default." + harbor.Group, ClientConfig: at("default"), Rules: rules, SideEffects: &none,
				AdmissionReviewVersions: []string{"v1"},
			}},
		}},
		ValidatingWebhooks: []*admissionv1.ValidatingWebhookConfiguration{{
			ObjectMeta: metav1.ObjectMeta{Name: "harbor"},
			Webhooks: []admissionv1.ValidatingWebhook{{
				Name: "validate." + harbor.Group, ClientConfig: at("validate"), Rules: rules, SideEffects: &none,
				AdmissionReviewVersions: []string{"v1"},
			}},
		}},
	}
}

// webhooks has a webhook server default, validate and convert a custom kind.
func webhooks(ctx context.Context, e environment) (result error) {
	boats := harbor.Scheme()
	install := boatWebhooks()
	if err := install.PrepWithoutInstalling(); err != nil {
		return err
	}
	defer func() { result = first(result, install.Cleanup()) }()
	definitions := envtest.CRDInstallOptions{
		Scheme: boats, CRDs: []*apiextensionsv1.CustomResourceDefinition{boatDefinition()}, WebhookOptions: install}
	serve := func(options *manager.Options) {
		options.Scheme = boats
		options.WebhookServer = webhook.NewServer(webhook.Options{
			Host: install.LocalServingHost, Port: install.LocalServingPort, CertDir: install.LocalServingCertDir})
	}
	register := func(manager manager.Manager) error {
		return ctrl.NewWebhookManagedBy(manager, &harbor.Boat{}).
			WithDefaulter(harbor.Master{}).WithDefaulterCustomPath("/default").
			WithValidator(harbor.Master{}).WithValidatorCustomPath("/validate").
			Complete()
	}
	return e.manage(ctx, serve, register, func(ctx context.Context, manager manager.Manager) (result error) {
		if err := eventually(ctx, func() error { return manager.GetWebhookServer().StartedChecker()(nil) }); err != nil {
			return err
		}
		if _, err := envtest.InstallCRDs(e.config, definitions); err != nil {
			return err
		}
		for _, configuration := range configurations(install) {
			if err := e.client.Create(ctx, configuration); err != nil {
				return err
			}
		}
		defer func() {
			for _, configuration := range configurations(install) {
				result = first(result, e.client.Delete(ctx, configuration))
			}
			result = first(result, envtest.UninstallCRDs(e.config, definitions))
		}()
		direct, err := client.New(e.config, client.Options{Scheme: boats})
		if err != nil {
			return err
		}
		return e.sail(ctx, direct)
	})
}

func configurations(install envtest.WebhookInstallOptions) []client.Object {
	return []client.Object{install.MutatingWebhooks[0], install.ValidatingWebhooks[0]}
}

func (e environment) sail(ctx context.Context, boats client.Client) error {
	meta := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: e.namespace, Name: name} }
	// The configurations are in force a moment after they were created.
	if err := eventually(ctx, func() error {
		err := boats.Create(ctx, &harbor.Boat{ObjectMeta: meta("nameless")}, client.DryRunAll)
		return refused(err, "a boat needs a name")
	}); err != nil {
		return err
	}
	old := &harbor.OldBoat{ObjectMeta: meta("ann"), Spec: harbor.OldBoatSpec{Title: "Ann"}}
	if err := boats.Create(ctx, old); err != nil {
		return err
	}
	boat := &harbor.Boat{}
	if err := boats.Get(ctx, e.key("ann"), boat); err != nil {
		return err
	}
	if err := first(
		expect(old.Spec == harbor.OldBoatSpec{Title: "Ann", Crew: 2}, "created: %+v", old.Spec),
		expect(boat.Spec == harbor.BoatSpec{Name: "Ann", Crew: 2}, "stored: %+v", boat.Spec),
		refused(boats.Delete(ctx, old), "the crew is on board"),
	); err != nil {
		return err
	}
	boat.Spec.Name = ""
	if err := refused(boats.Update(ctx, boat), "a boat needs a name"); err != nil {
		return err
	}
	boat.Spec = harbor.BoatSpec{Name: "Bea", Crew: -1}
	return first(boats.Update(ctx, boat), boats.Delete(ctx, boat))
}

// refused is an error unless the validating webhook was the one that refused, and said why.
func refused(err error, why string) error {
	if apierrors.IsForbidden(err) && strings.Contains(err.Error(), "\"validate."+harbor.Group+"\" denied the request: "+why) {
		return nil
	}
	return fmt.Errorf("not refused by the webhook because %s: %v", why, err)
}
