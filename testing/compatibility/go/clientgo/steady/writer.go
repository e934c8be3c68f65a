package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
)

// deletion is the number of an object's last change. The first, 0, creates it, and those between update it.
const deletion = 9

const writeWithin = time.Minute

// change names one write, and the event that it causes.
type change struct {
	object string
	number int
}

// writer writes once a second, to one object after the other.
type writer struct {
	number  int
	objects typed.ConfigMapInterface
	record  *record
}

// run makes up for the time that a write was held up. After an error it goes on with the next object, since
// nobody knows what became of this one.
func (w writer) run(ctx context.Context, due time.Time, stop <-chan struct{}) {
	for life := 0; ; life++ {
		object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("writer-%d-%d", w.number, life)}}
		for number := 0; number <= deletion; number++ {
			select {
			case <-stop:
				return
			case <-time.After(time.Until(due)):
			}
			due = due.Add(time.Second)
			begun := time.Now()
			written, err := w.write(ctx, object, number)
			w.record.add(change{object.Name, number}, time.Since(begun), err)
			if err != nil {
				break
			}
			object = written
		}
	}
}

// write names the resourceVersion that it expects, so that a lost or repeated write makes the next one fail.
func (w writer) write(ctx context.Context, object *corev1.ConfigMap, number int) (*corev1.ConfigMap, error) {
	ctx, cancel := context.WithTimeout(ctx, writeWithin)
	defer cancel()
	object.Data = map[string]string{"change": strconv.Itoa(number)}
	switch number {
	case 0:
		return w.objects.Create(ctx, object, metav1.CreateOptions{})
	case deletion:
		return object, w.objects.Delete(ctx, object.Name, *metav1.NewRVDeletionPrecondition(object.ResourceVersion))
	default:
		return w.objects.Update(ctx, object, metav1.UpdateOptions{})
	}
}
