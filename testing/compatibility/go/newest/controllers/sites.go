package main

import (
	"cmp"
	"maps"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/conversion"
)

// themeAnnotation keeps in the old version what only the new one has a field for.
const themeAnnotation = "compatibility.test/theme"

// siteDefinition lacks its group and its name, and how versions are converted: every case has a group of its own.
const siteDefinition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  names: {kind: Site, listKind: SiteList, plural: sites, singular: site}
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              pages:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name, text]
                  properties: {name: {type: string}, text: {type: string}}
          status: &status
            type: object
            properties:
              pages: {type: integer, format: int32}
              conditions:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  required: [type, status, lastTransitionTime, reason, message]
                  properties:
                    type: {type: string}
                    status: {type: string, enum: ["True", "False", Unknown]}
                    observedGeneration: {type: integer, format: int64}
                    lastTransitionTime: {type: string, format: date-time}
                    reason: {type: string, minLength: 1}
                    message: {type: string}
  - name: v1
    served: true
    storage: false
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              pages: {type: object, additionalProperties: {type: string}}
              theme: {type: string}
              language: {type: string, default: en}
          status: *status
`

// site is the newer version, the hub of the conversions.
type site struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              siteSpec   `json:"spec,omitempty"`
	Status            siteStatus `json:"status,omitempty"`
}

type siteSpec struct {
	// Pages are the texts by the pages' names.
	Pages map[string]string `json:"pages,omitempty"`
	Theme string            `json:"theme,omitempty"`
	// Language has a default, which objects that are stored in the old version lack.
	Language string `json:"language,omitempty"`
}

type siteStatus struct {
	Pages      int32              `json:"pages,omitempty"`
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

type siteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []site `json:"items"`
}

// oldSite is the older version, in which objects are stored.
type oldSite struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              oldSiteSpec `json:"spec,omitempty"`
	Status            siteStatus  `json:"status,omitempty"`
}

type oldSiteSpec struct {
	Pages []page `json:"pages,omitempty"`
}

type page struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

type oldSiteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []oldSite `json:"items"`
}

func (s *site) Hub() {}

func (s *oldSite) ConvertTo(hub conversion.Hub) error {
	to := hub.(*site)
	s.ObjectMeta.DeepCopyInto(&to.ObjectMeta)
	s.Status.deepCopyInto(&to.Status)
	to.Spec.Theme = to.Annotations[themeAnnotation]
	delete(to.Annotations, themeAnnotation)
	to.Spec.Pages = map[string]string{}
	for _, page := range s.Spec.Pages {
		to.Spec.Pages[page.Name] = page.Text
	}
	return nil
}

func (s *oldSite) ConvertFrom(hub conversion.Hub) error {
	from := hub.(*site)
	from.ObjectMeta.DeepCopyInto(&s.ObjectMeta)
	from.Status.deepCopyInto(&s.Status)
	if from.Spec.Theme != "" {
		metav1.SetMetaDataAnnotation(&s.ObjectMeta, themeAnnotation, from.Spec.Theme)
	}
	for name, text := range from.Spec.Pages {
		s.Spec.Pages = append(s.Spec.Pages, page{name, text})
	}
	slices.SortFunc(s.Spec.Pages, func(a, b page) int { return cmp.Compare(a.Name, b.Name) })
	return nil
}

func (s *siteStatus) deepCopyInto(to *siteStatus) {
	to.Pages, to.Conditions = s.Pages, slices.Clone(s.Conditions)
}

func (s *site) DeepCopyObject() runtime.Object { return s.DeepCopy() }

func (s *site) DeepCopy() *site {
	made := &site{TypeMeta: s.TypeMeta, Spec: s.Spec}
	made.Spec.Pages = maps.Clone(s.Spec.Pages)
	s.ObjectMeta.DeepCopyInto(&made.ObjectMeta)
	s.Status.deepCopyInto(&made.Status)
	return made
}

func (s *oldSite) DeepCopyObject() runtime.Object {
	made := &oldSite{TypeMeta: s.TypeMeta, Spec: oldSiteSpec{slices.Clone(s.Spec.Pages)}}
	s.ObjectMeta.DeepCopyInto(&made.ObjectMeta)
	s.Status.deepCopyInto(&made.Status)
	return made
}

func (l *siteList) DeepCopyObject() runtime.Object {
	made := &siteList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, item := range l.Items {
		made.Items = append(made.Items, *item.DeepCopy())
	}
	return made
}

func (l *oldSiteList) DeepCopyObject() runtime.Object {
	made := &oldSiteList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, item := range l.Items {
		made.Items = append(made.Items, *item.DeepCopyObject().(*oldSite))
	}
	return made
}

// siteScheme knows both versions, in a group of this name, beside Kubernetes' own kinds.
func siteScheme(group string) (*runtime.Scheme, error) {
	known := runtime.NewScheme()
	for version, types := range map[string][2]runtime.Object{"v1": {&site{}, &siteList{}}, "v1beta1": {&oldSite{}, &oldSiteList{}}} {
		groupVersion := schema.GroupVersion{Group: group, Version: version}
		known.AddKnownTypeWithName(groupVersion.WithKind("Site"), types[0])
		known.AddKnownTypeWithName(groupVersion.WithKind("SiteList"), types[1])
		metav1.AddToGroupVersion(known, groupVersion)
	}
	return known, first(scheme.AddToScheme(known), apiextensionsv1.AddToScheme(known))
}

func defineSites(group string) (*apiextensionsv1.CustomResourceDefinition, error) {
	definition := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal([]byte(siteDefinition), definition); err != nil {
		return nil, err
	}
	definition.Name, definition.Spec.Group = "sites."+group, group
	return definition, nil
}
