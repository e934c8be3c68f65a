// Package harbor has a custom kind in two versions, with its conversion and its admission webhooks.
package harbor

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/conversion"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// Group is the API group of boats.
const Group = "harbor.example.com"

// Boat is a custom kind as its version v1 has it, in which it is stored.
type Boat struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              BoatSpec `json:"spec,omitempty"`
}

type BoatSpec struct {
	Name string `json:"name,omitempty"`
	Crew int64  `json:"crew,omitempty"`
}

// OldBoat is the same kind in its version v1beta1, which calls the name a title.
type OldBoat struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              OldBoatSpec `json:"spec,omitempty"`
}

type OldBoatSpec struct {
	Title string `json:"title,omitempty"`
	Crew  int64  `json:"crew,omitempty"`
}

// BoatList is a list of boats in version v1.
type BoatList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Boat `json:"items"`
}

func (l *BoatList) DeepCopyObject() runtime.Object {
	copied := &BoatList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, boat := range l.Items {
		copied.Items = append(copied.Items, *boat.DeepCopyObject().(*Boat))
	}
	return copied
}

func (b *Boat) DeepCopyObject() runtime.Object {
	return &Boat{TypeMeta: b.TypeMeta, ObjectMeta: *b.ObjectMeta.DeepCopy(), Spec: b.Spec}
}

func (b *OldBoat) DeepCopyObject() runtime.Object {
	return &OldBoat{TypeMeta: b.TypeMeta, ObjectMeta: *b.ObjectMeta.DeepCopy(), Spec: b.Spec}
}

func (b *Boat) Hub() {}

func (b *OldBoat) ConvertTo(hub conversion.Hub) error {
	boat := hub.(*Boat)
	boat.ObjectMeta = b.ObjectMeta
	boat.Spec = BoatSpec{Name: b.Spec.Title, Crew: b.Spec.Crew}
	return nil
}

func (b *OldBoat) ConvertFrom(hub conversion.Hub) error {
	boat := hub.(*Boat)
	b.ObjectMeta = boat.ObjectMeta
	b.Spec = OldBoatSpec{Title: boat.Spec.Name, Crew: boat.Spec.Crew}
	return nil
}

// Master gives boats a crew, and refuses those without a name and the deletion of manned ones.
type Master struct{}

func (Master) Default(_ context.Context, boat *Boat) error {
	if boat.Spec.Crew == 0 {
		boat.Spec.Crew = 2
	}
	return nil
}

func (Master) ValidateCreate(_ context.Context, boat *Boat) (admission.Warnings, error) {
	if boat.Spec.Name == "" {
		return nil, errors.New("a boat needs a name")
	}
	return nil, nil
}

func (m Master) ValidateUpdate(ctx context.Context, _, boat *Boat) (admission.Warnings, error) {
	return m.ValidateCreate(ctx, boat)
}

func (Master) ValidateDelete(_ context.Context, boat *Boat) (admission.Warnings, error) {
	if boat.Spec.Crew > 0 {
		return nil, errors.New("the crew is on board")
	}
	return nil, nil
}

// Scheme has both versions of Boat.
func Scheme() *runtime.Scheme {
	boats := runtime.NewScheme()
	v1 := schema.GroupVersion{Group: Group, Version: "v1"}
	v1beta1 := schema.GroupVersion{Group: Group, Version: "v1beta1"}
	boats.AddKnownTypes(v1, &Boat{}, &BoatList{})
	boats.AddKnownTypeWithName(v1beta1.WithKind("Boat"), &OldBoat{})
	metav1.AddToGroupVersion(boats, v1)
	metav1.AddToGroupVersion(boats, v1beta1)
	return boats
}
