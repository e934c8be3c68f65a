package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// snapshot is the state of a sandbox without what chance or time decides: UIDs, timestamps, addresses, hashes, name
// suffixes, and the order of unordered lists.
type snapshot struct {
	// objects are sorted by their canonical form, so an index selects corresponding objects in both clusters.
	objects []canonicalObject
	events  []event
}

type canonicalObject struct {
	reference
	actual object
	alias  string
	text   string
}

func (o canonicalObject) isBeingDeleted() bool {
	return get[string](o.actual, "metadata", "deletionTimestamp") != ""
}

func (o canonicalObject) waitsForDependents() bool {
	return slices.Contains(get[[]any](o.actual, "metadata", "finalizers"), any("foregroundDeletion"))
}

func (o canonicalObject) uid() string {
	return get[string](o.actual, "metadata", "uid")
}

// owners returns the owner references.
func (o canonicalObject) owners() []object {
	var references []object
	for _, item := range get[[]any](o.actual, "metadata", "ownerReferences") {
		references = append(references, item.(object))
	}
	return references
}

func (o canonicalObject) blocks(owner canonicalObject) bool {
	return slices.ContainsFunc(o.owners(), func(r object) bool { return r["uid"] == owner.uid() && r["blockOwnerDeletion"] == true })
}

// condition returns nil if the object has no condition of that type.
func (o canonicalObject) condition(typeName string) object {
	for _, item := range get[[]any](o.actual, "status", "conditions") {
		if condition := item.(object); condition["type"] == typeName {
			return condition
		}
	}
	return nil
}

func (b *sandbox) snapshot() snapshot {
	b.lock.Lock()
	defer b.lock.Unlock()
	var s snapshot
	for key, o := range b.objects {
		generation := get[any](o, "metadata", "generation")
		text := toJSON(b.aliases.canonical("", o, generation))
		s.objects = append(s.objects, canonicalObject{key, o, b.aliases.rewrite(key.name), text})
	}
	slices.SortFunc(s.objects, func(a, b canonicalObject) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.alias, b.alias), cmp.Compare(a.text, b.text))
	})
	for e := range b.events {
		e.Name, e.Message = b.aliases.rewrite(e.Name), b.aliases.rewrite(e.Message)
		// Whether a controller gets to an object before it is gone is a race.
		if slices.ContainsFunc(s.objects, func(o canonicalObject) bool { return o.kind == e.Kind && o.alias == e.Name }) {
			s.events = append(s.events, e)
		}
	}
	slices.SortFunc(s.events, func(a, b event) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	s.events = slices.Compact(s.events)
	return s
}

func (s snapshot) ofKind(kindName string) []canonicalObject {
	return slices.DeleteFunc(slices.Clone(s.objects), func(o canonicalObject) bool { return o.kind != kindName })
}

// has reports whether an object with that alias matches. Objects with generated names share an alias.
func (s snapshot) has(kindName, alias string, matches func(canonicalObject) bool) bool {
	return slices.ContainsFunc(s.ofKind(kindName), func(o canonicalObject) bool { return o.alias == alias && matches(o) })
}

// ownersOf returns the owners that exist.
func (s snapshot) ownersOf(dependent canonicalObject) []canonicalObject {
	return slices.DeleteFunc(slices.Clone(s.objects), func(o canonicalObject) bool {
		return !slices.ContainsFunc(dependent.owners(), func(r object) bool { return r["uid"] == o.uid() })
	})
}

// withDependents adds everything that the objects own, directly or indirectly.
func (s snapshot) withDependents(owners []canonicalObject) []canonicalObject {
	isListed := func(o canonicalObject) bool {
		return slices.ContainsFunc(owners, func(listed canonicalObject) bool { return listed.reference == o.reference })
	}
	for _, o := range s.objects {
		if !isListed(o) && slices.ContainsFunc(s.ownersOf(o), isListed) {
			return s.withDependents(append(slices.Clone(owners), o))
		}
	}
	return owners
}

func eventOf(o object) event {
	return event{
		Kind:      get[string](o, "involvedObject", "kind"),
		Name:      get[string](o, "involvedObject", "name"),
		Type:      get[string](o, "type"),
		Reason:    get[string](o, "reason"),
		Message:   withSortedPods(aggregation.ReplaceAllString(get[string](o, "message"), "")),
		Component: cmp.Or(get[string](o, "source", "component"), get[string](o, "reportingComponent")),
	}
}

var waitingPods = regexp.MustCompile(`^waiting for pods (\S+) to be scheduled$`)

// withSortedPods sorts the pods that a claim waits for. Kubernetes lists them in the order of a hash map.
func withSortedPods(message string) string {
	match := waitingPods.FindStringSubmatch(message)
	if match == nil {
		return message
	}
	return strings.Replace(message, match[1], strings.Join(slices.Sorted(strings.SplitSeq(match[1], ",")), ","), 1)
}

// aliases maps the random words in names to words that are the same in both clusters.
type aliases map[string]string

// learn numbers template hashes in the order of their first use.
func (a aliases) learn(kindName string, o object) {
	name := get[string](o, "metadata", "name")
	lastWord := name[strings.LastIndex(name, "-")+1:]
	if _, known := a[lastWord]; known {
		return
	}
	prefix := get[string](o, "metadata", "generateName")
	switch {
	case kindName == "ControllerRevision" || kindName == "ReplicaSet" && len(lastWord) >= minHashLength:
		hashes := 0
		for _, alias := range a {
			if strings.HasPrefix(alias, "HASH") {
				hashes++
			}
		}
		a[lastWord] = fmt.Sprintf("HASH%d", hashes+1)
	case prefix != "" && len(name) == len(prefix)+suffixLength:
		a[lastWord] = "*"
	}
}

const (
	minHashLength = 6
	suffixLength  = 5
)

var (
	word     = regexp.MustCompile(`[a-z0-9]{5,}`)
	volatile = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+Z|[0-9a-f]{8}-[0-9a-f-]{27}|\b10\.\d+\.\d+\.\d+`)
	// unordered are the lists whose order depends on the order of events, or of a Go map.
	unordered = []string{"addresses", "conditions", "endpoints", "notReadyAddresses", "ports", "reservedFor", "subsets", "taints"}
)

func (a aliases) rewrite(text string) string {
	if strings.ContainsAny(text, "0123456789") {
		text = volatile.ReplaceAllString(text, "*")
	}
	return word.ReplaceAllStringFunc(text, func(w string) string { return cmp.Or(a[w], w) })
}

// canonical also reduces observedGeneration to whether it is current: how often a controller writes is not compared.
func (a aliases) canonical(field string, value, generation any) any {
	switch value := value.(type) {
	case string:
		return a.rewrite(value)
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = a.canonical("", item, generation)
		}
		if slices.Contains(unordered, field) {
			slices.SortFunc(items, func(x, y any) int { return cmp.Compare(sortKey(x), sortKey(y)) })
		}
		return items
	case object:
		fields := object{}
		for name, item := range value {
			switch name {
			case "resourceVersion", "generation":
			case "observedGeneration":
				fields[name] = item == generation
			default:
				fields[a.rewrite(name)] = a.canonical(name, item, generation)
			}
		}
		return fields
	}
	return value
}

func sortKey(item any) string {
	fields, _ := item.(object)
	return get[string](fields, "type") + toJSON(item)
}
