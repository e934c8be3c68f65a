package main

import (
	"maps"
	"slices"
	"strings"
)

// The build takes descriptions from the Java client in lib/apimachinery/pom.xml, which has those of this version.
const javaClientVersion = "1.36"

var lineEscapes = strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\t", `\t`)

// newerDescriptions returns a line for each type and field that is newer than the Java client.
func newerDescriptions(releases []*release) string {
	client := slices.IndexFunc(releases, func(r *release) bool { return r.minor() == javaClientVersion })
	texts := map[string]string{}
	for _, each := range releases[client+1:] {
		maps.Copy(texts, descriptionsOf(each))
	}
	for subject := range descriptionsOf(releases[client]) {
		delete(texts, subject)
	}
	var out strings.Builder
	for _, subject := range slices.Sorted(maps.Keys(texts)) {
		if texts[subject] != "" {
			out.WriteString(subject + "\t" + lineEscapes.Replace(texts[subject]) + "\n")
		}
	}
	return out.String()
}

// descriptionsOf returns the descriptions of the types in a release's schemas, and those of their fields.
func descriptionsOf(r *release) map[string]string {
	api := readSwagger(r)
	texts := map[string]string{}
	for name := range r.schemas {
		texts[name] = api.Definitions[name].Description
		for field, property := range api.Definitions[name].Properties {
			texts[name+"."+field] = property.Description
		}
	}
	return texts
}
