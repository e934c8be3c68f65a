// Writes the answers of cel-go, with the CEL environment of kube-apiserver, into the tables of
// expressions beside this folder: run `go run .` here. An unindented line of a table is an
// expression; the indented line after it has its cost and its result, or why there is none.
//
// A further line has the answer of a later Kubernetes version, if it differs. To add these lines:
//
//	cp go.mod go.sum /tmp
//	go get -modfile /tmp/go.mod k8s.io/apiextensions-apiserver@v0.37.2 k8s.io/apiserver@v0.37.2
//	go run -modfile /tmp/go.mod -mod mod . -since 1.37
package main

import (
	"flag"
	"fmt"
	"os"
	"sort"
	"strconv"
	"strings"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"
	"github.com/google/cel-go/interpreter"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	v1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	schemacel "k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/version"
	apiservercel "k8s.io/apiserver/pkg/cel"
	"k8s.io/apiserver/pkg/cel/environment"
	"k8s.io/apiserver/pkg/cel/library"
	"sigs.k8s.io/yaml"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// readYAML reads integers as int64, as kube-apiserver does.
func readYAML(file string) map[string]any {
	read := map[string]any{}
	if err := json.Unmarshal(must(yaml.YAMLToJSON(must(os.ReadFile(file)))), &read); err != nil {
		panic(err)
	}
	return read
}

func structural(from any) *schema.Structural {
	external := &v1.JSONSchemaProps{}
	if err := json.Unmarshal(must(json.Marshal(from)), external); err != nil {
		panic(err)
	}
	internal := &apiextensions.JSONSchemaProps{}
	if err := v1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(external, internal, nil); err != nil {
		panic(err)
	}
	return must(schema.NewStructural(internal))
}

var since = flag.String("since", "", "the Kubernetes version of the modules, if it is not the oldest")

func main() {
	flag.Parse()
	data := readYAML("../expressions.yaml")
	sts := structural(data["schema"])
	declared := model.SchemaDeclType(sts, true).MaybeAssignTypeName("selfType0")
	old := version.MajorMinor(1, 0)
	env := must(environment.MustBaseEnvSet(environment.DefaultCompatibilityVersion()).Extend(
		environment.VersionedOptions{
			IntroducedVersion: old,
			EnvOptions: []cel.EnvOption{
				cel.Variable("self", declared.CelType()),
				cel.Variable("oldSelf", declared.CelType()),
				cel.Variable("maybe", types.NewOptionalType(declared.CelType())),
				cel.Variable("any", cel.DynType),
			},
			DeclTypes: []*apiservercel.DeclType{declared},
		})).StoredExpressionsEnv()
	full := model.WithTypeAndObjectMeta(sts)
	variables := map[string]any{
		"self":    schemacel.UnstructuredToVal(data["self"], full),
		"oldSelf": schemacel.UnstructuredToVal(data["oldSelf"], full),
		"maybe":   types.OptionalOf(schemacel.UnstructuredToVal(data["oldSelf"], full)),
		"any":     data["any"],
	}
	for _, name := range flag.Args() {
		record(name, env, variables)
	}
	if flag.NArg() == 0 {
		record("../expressions.txt", env, variables)
	}
}

func record(file string, env *cel.Env, variables map[string]any) {
	var written strings.Builder
	lines := strings.Split(strings.TrimRight(string(must(os.ReadFile(file))), "\n"), "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, " ") {
			continue
		}
		written.WriteString(line + "\n")
		if line != "" && !strings.HasPrefix(line, "#") {
			written.WriteString(answerLines(lines[i+1:], answer(line, env, variables)))
		}
	}
	if err := os.WriteFile(file, []byte(written.String()), 0o644); err != nil {
		panic(err)
	}
}

// answerLines keeps the answers of earlier versions, with which rest begins, and adds a different one.
func answerLines(rest []string, answer string) string {
	if *since == "" {
		return "    " + answer + "\n"
	}
	prefix := "    since=" + *since + " "
	kept, last := "", ""
	for _, line := range rest {
		if !strings.HasPrefix(line, " ") || strings.HasPrefix(line, prefix) {
			break
		}
		kept += line + "\n"
		last = line
	}
	if last == "    "+answer || strings.Contains(last, "since=") && strings.HasSuffix(last, " "+answer) {
		return kept
	}
	return kept + prefix + answer + "\n"
}

// answer evaluates an expression, which may have a cost limit before it: `limit 10: 1 + 2`.
func answer(text string, env *cel.Env, variables map[string]any) (answer string) {
	defer func() {
		if fault := recover(); fault != nil {
			answer = fmt.Sprint("panic: ", fault)
		}
	}()
	limit := uint64(1000000)
	if rest, limited := strings.CutPrefix(text, "limit "); limited {
		number, expression, _ := strings.Cut(rest, ": ")
		limit = must(strconv.ParseUint(number, 10, 64))
		text = expression
	}
	ast, issues := env.Compile(text)
	if issues != nil {
		first, _, _ := strings.Cut(issues.String(), "\n")
		return "refused " + strings.TrimPrefix(first, "ERROR: <input>:")
	}
	program, err := env.Program(ast, cel.CostLimit(limit), cel.CostTracking(&library.CostEstimator{}))
	if err != nil {
		return "no program: " + err.Error()
	}
	result, details, err := program.Eval(must(interpreter.NewActivation(variables)))
	cost := strconv.FormatUint(*details.ActualCost(), 10)
	if err != nil {
		return cost + " error: " + strings.ReplaceAll(err.Error(), "\n", "\\n")
	}
	return cost + " " + show(result)
}

// show writes a value as a literal of CEL, and others with the name of their type.
func show(value ref.Val) string {
	switch v := value.(type) {
	case traits.Mapper:
		var entries []string
		for keys := v.Iterator(); keys.HasNext() == types.True; {
			key := keys.Next()
			if key == nil {
				// A field without a schema.
				continue
			}
			entries = append(entries, show(key)+": "+show(v.Get(key)))
		}
		sort.Strings(entries)
		return "{" + strings.Join(entries, ", ") + "}"
	case traits.Lister:
		var items []string
		for i := types.Int(0); i < v.Size().(types.Int); i++ {
			items = append(items, show(v.Get(i)))
		}
		return "[" + strings.Join(items, ", ") + "]"
	case *types.Optional:
		if v.HasValue() {
			return "optional.of(" + show(v.GetValue()) + ")"
		}
	case apiservercel.Format:
		return "format." + v.Name
	case *apiservercel.Quantity:
		return "quantity " + v.Quantity.String()
	case apiservercel.Quantity:
		return "quantity " + v.Quantity.String()
	case apiservercel.URL:
		return "url " + v.URL.String()
	case apiservercel.IP:
		return "ip " + v.Addr.String()
	case apiservercel.CIDR:
		return "cidr " + v.Prefix.String()
	case apiservercel.Semver:
		return "semver " + v.Version.String()
	case types.Timestamp:
		return "timestamp(\"" + string(v.ConvertToType(types.StringType).(types.String)) + "\")"
	}
	if value.Type() == types.UnknownType {
		return fmt.Sprintf("preserved %v", value.Value())
	}
	return types.Format(value)
}
