package main

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
)

// difference is one value that the two clusters disagree on.
type difference struct {
	kind, name, path   string
	subject, reference string
}

const absent = "nothing"

var index = regexp.MustCompile(`\[\d+]`)

// signature is the same for the same fault in different scenarios.
func (d difference) signature() string {
	return d.kind + " " + index.ReplaceAllString(d.path, "[]")
}

func (d difference) String() string {
	return fmt.Sprintf("%s %s %s: Binnacle has %s, Kubernetes has %s", d.kind, d.name, d.path, d.subject, d.reference)
}

func (d difference) isAbout(o canonicalObject) bool {
	return d.kind == o.kind && d.name == o.alias
}

func (d difference) isAt(paths ...string) bool {
	return slices.Contains(paths, d.path)
}

func (d difference) isEvent(kindName, reason string) bool {
	return d.kind == kindName && d.path == "Event "+reason
}

// compare returns the differences of objects first, then those of Events.
func compare(subject, reference snapshot) []difference {
	var found []difference
	ours, theirs := subtract(subject.objects, reference.objects, func(o canonicalObject) string { return o.text })
	for _, o := range ours {
		twin := slices.IndexFunc(theirs, func(t canonicalObject) bool { return t.kind == o.kind && t.alias == o.alias })
		if twin < 0 {
			found = append(found, difference{o.kind, o.alias, "object", "one more", absent})
			continue
		}
		found = compareValues(found, difference{kind: o.kind, name: o.alias}, fromJSON(o.text), fromJSON(theirs[twin].text))
		theirs = slices.Delete(theirs, twin, twin+1)
	}
	for _, t := range theirs {
		found = append(found, difference{t.kind, t.alias, "object", absent, "one more"})
	}
	ourEvents, theirEvents := subtract(subject.events, reference.events, func(e event) string { return fmt.Sprint(e) })
	for _, e := range ourEvents {
		found = append(found, difference{e.Kind, e.Name, "Event " + e.Reason, e.describe(), absent})
	}
	for _, e := range theirEvents {
		found = append(found, difference{e.Kind, e.Name, "Event " + e.Reason, absent, e.describe()})
	}
	return found
}

func (e event) describe() string {
	return fmt.Sprintf("%s %q from %s", e.Type, e.Message, e.Component)
}

// subtract returns what each of two multisets has that the other lacks.
func subtract[T any](left, right []T, key func(T) string) (onlyLeft, onlyRight []T) {
	onlyRight = slices.Clone(right)
	for _, item := range left {
		wanted := key(item)
		if i := slices.IndexFunc(onlyRight, func(other T) bool { return key(other) == wanted }); i >= 0 {
			onlyRight = slices.Delete(onlyRight, i, i+1)
		} else {
			onlyLeft = append(onlyLeft, item)
		}
	}
	return onlyLeft, onlyRight
}

func compareValues(found []difference, at difference, subject, reference any) []difference {
	below := func(segment string) difference {
		return difference{kind: at.kind, name: at.name, path: at.path + segment}
	}
	ours, theirs := fieldsOf(subject), fieldsOf(reference)
	if ours != nil && theirs != nil {
		names := slices.AppendSeq(slices.Collect(maps.Keys(ours)), maps.Keys(theirs))
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			found = compareValues(found, below(name), ours[name], theirs[name])
		}
		return found
	}
	if at.subject, at.reference = describe(subject), describe(reference); at.subject != at.reference {
		found = append(found, at)
	}
	return found
}

// fieldsOf returns the children of a value by their path segments. Conditions go by type instead of by index.
func fieldsOf(value any) object {
	fields := object{}
	switch value := value.(type) {
	case object:
		for name, item := range value {
			fields["."+name] = item
		}
	case []any:
		for i, item := range value {
			condition, _ := item.(object)
			fields["["+cmp.Or(get[string](condition, "type"), fmt.Sprint(i))+"]"] = item
		}
	default:
		return nil
	}
	return fields
}

func describe(value any) string {
	if value == nil {
		return absent
	}
	return toJSON(value)
}
