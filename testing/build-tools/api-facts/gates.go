package main

import (
	"go/ast"
	"go/types"
	"log"
	"slices"
	"strconv"
	"strings"
)

// The packages whose feature gates kube-apiserver registers.
var gatePackages = []string{
	"k8s.io/kubernetes/pkg/features",
	"k8s.io/client-go/features",
	"k8s.io/component-base/logs/api/v1",
	"k8s.io/component-base/metrics/features",
	"k8s.io/component-base/zpages/features",
	"k8s.io/controller-manager/pkg/features",
}

// gateTable lists each feature gate with its stage, its default, whether it is locked, and the gates that it needs.
func gateTable(r *release) blocks {
	code := newSources(r)
	states := map[string]string{}
	needs := map[string][]string{}
	for _, pkg := range gatePackages {
		for _, literal := range code.mapLiterals(pkg) {
			valueType := types.ExprString(literal.definition.(*ast.CompositeLit).Type.(*ast.MapType).Value)
			for _, element := range literal.definition.(*ast.CompositeLit).Elts {
				entry := element.(*ast.KeyValueExpr)
				switch strings.ReplaceAll(valueType, "featuregate.", "") {
				case "VersionedSpecs":
					if state := gateState(r, entry.Value.(*ast.CompositeLit)); state != "" {
						states[code.text(literal.resolve(entry.Key))] = state
					}
				case "[]Feature":
					name := code.text(literal.resolve(entry.Key))
					for _, needed := range entry.Value.(*ast.CompositeLit).Elts {
						needs[name] = append(needs[name], code.text(literal.resolve(needed)))
					}
				}
			}
		}
	}
	table := blocks{}
	for name, state := range states {
		line := name + "\t" + state
		if len(needs[name]) > 0 {
			line += "\tneeds=" + strings.Join(slices.Sorted(slices.Values(needs[name])), ",")
		}
		table[name] = []string{line}
	}
	return table
}

// gateState describes the last of a gate's specifications that applies to a release, or returns "" if none does. By
// default, a release stays compatible with the one before it.
func gateState(r *release, specifications *ast.CompositeLit) string {
	state := ""
	for _, specification := range specifications.Elts {
		fields := map[string]string{}
		for _, element := range specification.(*ast.CompositeLit).Elts {
			field := element.(*ast.KeyValueExpr)
			fields[types.ExprString(field.Key)] = types.ExprString(field.Value)
		}
		minor := minorNumber(r.minor())
		compatible, isLimited := fields["MinCompatibilityVersion"]
		if minorNumber(fields["Version"]) > minor || isLimited && minorNumber(compatible) >= minor {
			continue
		}
		stage := strings.ToUpper(strings.TrimPrefix(fields["PreRelease"], "featuregate."))
		state = stage + "\t" + strconv.FormatBool(fields["Default"] == "true")
		if fields["LockToDefault"] == "true" {
			state += "\tlocked"
		}
	}
	return state
}

// minorNumber returns 36 for 1.36, and for an expression such as version.MustParse("1.36").
func minorNumber(text string) int {
	number, err := strconv.Atoi(strings.TrimSuffix(text[strings.LastIndex(text, ".")+1:], `")`))
	if err != nil {
		log.Fatalf("cannot read the version of a feature gate: %s", text)
	}
	return number
}
