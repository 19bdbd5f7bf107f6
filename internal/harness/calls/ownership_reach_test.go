package calls_test

import (
	"fmt"
	"net"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
)

// junk replaces each number. No process of a scene has this id.
const junk = 90

// isData reports whether the values of an interface type are data. The others are objects, such as a logger.
func isData(t reflect.Type) bool {
	return slices.Contains([]reflect.Type{
		reflect.TypeFor[any](), reflect.TypeFor[error](),
		reflect.TypeFor[net.Addr](), reflect.TypeFor[caspaxos.Change](),
	}, t)
}

// parts returns what a caller reaches in one step from a value that is no map.
func parts(v reflect.Value) (all []reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			all = append(all, v.Elem())
		}
	case reflect.Interface:
		if !v.IsNil() && isData(v.Type()) {
			all = append(wrapped(v.Interface()), v.Elem())
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			all = append(all, v.Index(i))
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				all = append(all, value)
			}
		}
	default:
	}
	return all
}

// wrapped returns the errors that an error wraps.
func wrapped(err any) []reflect.Value {
	switch err := err.(type) {
	case interface{ Unwrap() error }:
		return []reflect.Value{reflect.ValueOf([]error{err.Unwrap()})}
	case interface{ Unwrap() []error }:
		return []reflect.Value{reflect.ValueOf(slices.Clone(err.Unwrap()))}
	}
	return nil
}

// overwrite destroys all that a caller can reach from some values, also the spare capacity of slices.
func overwrite(values ...any) { overwriteValue(reflect.ValueOf(values)) }

func overwriteValue(v reflect.Value) {
	switch {
	case v.Kind() == reflect.Map:
		for _, entry := range v.Seq2() {
			overwriteValue(entry)
		}
		v.Clear()
	case v.Kind() == reflect.Slice:
		v = v.Slice(0, v.Cap())
	case !v.CanSet():
	case v.CanInt():
		v.SetInt(junk)
	case v.CanUint():
		v.SetUint(junk)
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("overwritten")
	}
	for _, part := range parts(v) {
		overwriteValue(part)
	}
}

// describe returns all that a caller can reach from some values, as a text.
func describe(values ...any) string { return describeValue(reflect.ValueOf(values)) }

func describeValue(v reflect.Value) string {
	var texts []string
	switch {
	case v.CanInt(), v.CanUint(), v.Kind() == reflect.Bool, v.Kind() == reflect.String:
		return fmt.Sprint(v)
	case v.Kind() == reflect.Map:
		for key, entry := range v.Seq2() {
			texts = append(texts, describeValue(key)+":"+describeValue(entry))
		}
		slices.Sort(texts)
	}
	for _, part := range parts(v) {
		texts = append(texts, describeValue(part))
	}
	return "[" + strings.Join(texts, " ") + "]"
}

// trialCluster is a cluster on which a trial runs.
type trialCluster interface {
	// view returns what no caller may change through its own memory.
	view() any
	// serve requires the cluster to take a write.
	serve()
}

// try makes a call twice, and overwrites one result after the other. Neither the cluster nor the other result
// may change. The other result shows shared memory that the view does not.
//
// A call that gives arguments away overwrites them itself, as soon as it may, and checks their effect.
func try[S trialCluster](t *testing.T, s S, call func(S) any) {
	t.Helper()
	first := call(s)
	second := call(s)
	viewed, kept := describe(s.view()), describe(second)
	overwrite(first)
	require.Equal(t, kept, describe(second), "two results share memory")
	require.Equal(t, viewed, describe(s.view()), "the cluster has changed")
	overwrite(second)
	require.Equal(t, viewed, describe(s.view()), "the cluster has changed")
	s.serve()
}

// take returns a whole configuration that a constructor has got. The next call returns an empty one.
func take[C any](given *C) C {
	taken := *given
	var none C
	*given = none
	return taken
}

// must returns a result whose call has not failed.
func TestOverwriteReachesEverything(t *testing.T) {
	type inner struct{ List []byte }
	spare := []byte{1, 2}
	mapped, pointed, wrapped := []byte{1}, []byte{1}, &net.OpError{Addr: &net.IPAddr{IP: []byte{1}}}
	entries := map[int]inner{1: {mapped}}
	overwrite(spare[:1], entries, &inner{pointed}, fmt.Errorf("%w", wrapped))
	require.Equal(t, []byte{junk, junk, junk, junk}, slices.Concat(spare, mapped, pointed))
	require.Empty(t, entries)
	require.Equal(t, &net.IPAddr{IP: []byte{junk}, Zone: "overwritten"}, wrapped.Addr)
}
