package calls_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/machine"
	"paxon/node"
)

// objects are the types whose methods a program calls.
var objects = map[string]any{
	"node.Node": new(node.Node), "node.Cursor": new(node.Cursor), "node.Registers": new(node.Registers),
	"node.Survivor": new(node.Survivor),

	"machine.Replica": new(machine.Replica[store]), "machine.Follower": new(machine.Follower),
	"machine.Session": new(machine.Session), "machine.Term": new(machine.Term),

	"client.Client": new(client.Client), "client.Group": new(client.Group), "client.Pin": new(client.Pin),
	"client.Quorum": new(client.Quorum), "client.Stream": new(client.Stream),
}

// configurations are the types whose fields may be callbacks.
var configurations = map[string]any{
	"node.Config": node.Config{}, "node.Joining": node.Joining{},
	"node.RegistersConfig": node.RegistersConfig{},
	"machine.Config":       machine.Config{}, "client.Options": client.Options{},
}

var errorTypes = map[string]error{
	"node.ConfigError": new(node.ConfigError), "node.DisksError": new(node.DisksError),
	"node.DivergedError": new(node.DivergedError), "node.KeysError": new(node.KeysError),
	"node.LostDirectoryError": new(node.LostDirectoryError), "node.MembersError": new(node.MembersError),
	"node.NotLearnerError": new(node.NotLearnerError), "node.NotMemberError": new(node.NotMemberError),
	"node.OverLimitError": new(node.OverLimitError), "node.RecordError": new(node.RecordError),
	"node.StalledError": new(node.StalledError), "node.TooLargeError": new(node.TooLargeError),
	"node.TruncatedError": new(node.TruncatedError), "node.UndoneError": new(node.UndoneError),
	"node.UnledError": new(node.UnledError), "node.UnreadableError": new(node.UnreadableError),
	"node.VariantError": new(node.VariantError), "node.WaitError": new(node.WaitError),

	"machine.BlockedError": new(machine.BlockedError), "machine.DiffersError": new(machine.DiffersError),
	"machine.DisputeError": new(machine.DisputeError), "machine.PanicError": new(machine.PanicError),
	"machine.TooOldError": new(machine.TooOldError), "machine.NotLeaderError": new(machine.NotLeaderError),

	"client.AddressError": new(client.AddressError), "client.AnswerError": new(client.AnswerError),
	"client.NoQuorumError": new(client.NoQuorumError), "client.RefusedError": new(client.RefusedError),
	"client.NotDeliveredError": new(client.NotDeliveredError), "client.TLSError": new(client.TLSError),
	"client.UnreachableError": new(client.UnreachableError),
}

// refers reports whether a caller can reach a slice or a map from a type. Errors have trials of their own.
func refers(t reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	var next []reflect.Type
	switch t.Kind() {
	case reflect.Slice, reflect.Map:
		return true
	case reflect.Interface:
		return isData(t) && t != reflect.TypeFor[error]()
	case reflect.Pointer, reflect.Array, reflect.Chan:
		next = append(next, t.Elem())
	case reflect.Func:
		next = slices.AppendSeq(slices.Collect(t.Ins()), t.Outs())
	case reflect.Struct:
		for field := range t.Fields() {
			if field.IsExported() {
				next = append(next, field.Type)
			}
		}
	default:
	}
	return slices.ContainsFunc(next, func(t reflect.Type) bool { return refers(t, seen) })
}

// surface returns all methods, fields of configurations and errors, and whether each needs a trial.
func surface() map[string]bool {
	all := map[string]bool{}
	for name, object := range objects {
		for method := range reflect.TypeOf(object).Methods() {
			receiver := map[reflect.Type]bool{reflect.TypeOf(object): true}
			all[name+"."+method.Name] = refers(method.Type, receiver)
		}
	}
	for name, configuration := range configurations {
		for field := range reflect.TypeOf(configuration).Fields() {
			isCallback := field.Type.Kind() == reflect.Func
			all[name+"."+field.Name] = isCallback && refers(field.Type, map[reflect.Type]bool{})
		}
	}
	for name, err := range errorTypes {
		all[name] = refers(reflect.TypeOf(err), map[reflect.Type]bool{})
	}
	return all
}

// exceptions returns the names in the first column of the manual's list.
func exceptions(t *testing.T) (names []string) {
	t.Helper()
	page, err := os.ReadFile("../../../docs/ownership.md")
	require.NoError(t, err)
	name := regexp.MustCompile(`(node|machine|client)\.\w+\.?\w*`)
	for _, cell := range regexp.MustCompile(`(?m)^\|[^|]*`).FindAllString(string(page), -1) {
		names = append(names, name.FindAllString(cell, -1)...)
	}
	return names
}

func TestEachMethodHasATrialOrIsAnException(t *testing.T) {
	known := exceptions(t)
	known = slices.AppendSeq(known, maps.Keys(nodeTrials))
	known = slices.AppendSeq(known, maps.Keys(registersTrials))
	known = slices.AppendSeq(known, maps.Keys(replicaTrials))
	known = slices.AppendSeq(known, maps.Keys(clientTrials))
	all := surface()
	for name, needsTrial := range all {
		assert.True(t, !needsTrial || slices.Contains(known, name),
			"%s has a slice or a map: expected a trial here, or a row in docs/ownership.md", name)
	}
	for _, name := range known {
		_, exists := all[name]
		assert.True(t, exists, "%s has a trial or a row in docs/ownership.md, but does not exist", name)
	}
}

func TestTheListsHaveEachTypeWithMethods(t *testing.T) {
	for _, folder := range []string{"node", "machine", "client"} {
		for _, path := range must(filepath.Glob("../../../" + folder + "/*.go")) {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}
			file := must(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution))
			for _, declaration := range file.Decls {
				receiver := pointerReceiver(declaration)
				name := folder + "." + receiver
				listed := objects[name] != nil || errorTypes[name] != nil
				assert.True(t, listed || !ast.IsExported(receiver), "%s: expected it in a list here", name)
			}
		}
	}
}

// pointerReceiver returns the type of an exported method with a pointer receiver, or else "". Decoders do not
// count: they only fill a value of their caller.
func pointerReceiver(declaration ast.Decl) string {
	f, isFunc := declaration.(*ast.FuncDecl)
	if !isFunc || f.Recv == nil || !f.Name.IsExported() || strings.HasPrefix(f.Name.Name, "Unmarshal") {
		return ""
	}
	pointer, isPointer := f.Recv.List[0].Type.(*ast.StarExpr)
	if !isPointer {
		return ""
	}
	for n := range ast.Preorder(pointer) {
		if name, isName := n.(*ast.Ident); isName {
			return name.Name
		}
	}
	return ""
}
