package main

import (
	"embed"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
)

//go:embed grammar
var grammarFiles embed.FS

// shared is read before each grammar, which can use its anchors.
const shared = "shared.yaml"

// grammar describes a family of scenarios. README.md has its syntax.
type grammar struct {
	name    string
	Quiet   time.Duration
	Setup   []yaml.Node
	Changes []yaml.Node
}

const fewestChanges, mostChanges = 6, 12

func loadGrammars(only *regexp.Regexp) []grammar {
	var grammars []grammar
	anchors := must(grammarFiles.ReadFile("grammar/" + shared))
	for _, file := range must(grammarFiles.ReadDir("grammar")) {
		g := grammar{name: strings.TrimSuffix(file.Name(), ".yaml")}
		if file.Name() != shared && only.MatchString(g.name) {
			check(yaml.Unmarshal(slices.Concat(anchors, must(grammarFiles.ReadFile("grammar/"+file.Name()))), &g))
			grammars = append(grammars, g)
		}
	}
	if len(grammars) == 0 {
		check(fmt.Errorf("no grammar matches %s", only))
	}
	return grammars
}

func (g grammar) generate(seed uint64, isValid func(object) bool) scenario {
	random := rand.New(rand.NewPCG(seed, 0))
	rules := slices.Clone(g.Setup)
	for range fewestChanges + random.IntN(mostChanges-fewestChanges+1) {
		rules = append(rules, g.Changes[random.IntN(len(g.Changes))])
	}
	s := scenario{Quiet: g.Quiet}
	for _, rule := range rules {
		if raw := drawStep(random, &rule, isValid); raw != nil {
			s.Steps = append(s.Steps, raw)
		}
	}
	return s
}

// drawStep draws again until an object is valid, so that grammars need not avoid fields that exclude each other.
func drawStep(random *rand.Rand, rule *yaml.Node, isValid func(object) bool) object {
	const attempts = 100
	for range attempts {
		value, _ := draw(random, rule)
		raw, _ := value.(object)
		if raw["do"] != "create" {
			return raw
		}
		respell(random, get[string](raw, "kind"), get[object](raw, "with"))
		if isValid(raw) {
			return raw
		}
	}
	check(fmt.Errorf("the rule in line %d, counting %s, yields no valid object", rule.Line, shared))
	return nil
}

// draw returns false if the value is left out.
func draw(random *rand.Rand, node *yaml.Node) (any, bool) {
	switch {
	case node.Kind == yaml.AliasNode:
		return draw(random, node.Alias)
	case node.Tag == "!maybe" && random.IntN(2) > 0, node.Tag == "!rarely" && random.IntN(6) > 0:
		return nil, false
	case node.Tag == "!any", node.Tag == "!maybe", node.Tag == "!rarely":
		return draw(random, node.Content[random.IntN(len(node.Content))])
	case node.Kind == yaml.SequenceNode:
		items := []any{}
		for _, item := range node.Content {
			if value, present := draw(random, item); present {
				items = append(items, value)
			}
		}
		return items, true
	case node.Kind == yaml.MappingNode:
		return drawFields(random, node), true
	}
	var scalar any
	check(node.Decode(&scalar))
	return scalar, true
}

func drawFields(random *rand.Rand, node *yaml.Node) object {
	fields := object{}
	for entry := range slices.Chunk(node.Content, 2) {
		value, present := draw(random, entry[1])
		switch {
		case !present:
		case entry[0].Value == "+":
			merge(fields, value.(object))
		default:
			merge(fields, object{entry[0].Value: value})
		}
	}
	return fields
}

func merge(target, source object) {
	for name, value := range source {
		inner, isObject := value.(object)
		if existing, ok := target[name].(object); ok && isObject {
			merge(existing, inner)
		} else {
			target[name] = value
		}
	}
}
