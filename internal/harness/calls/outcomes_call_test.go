package calls_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"reflect"
	"slices"

	"paxon/client"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// blockingMethods lists the methods of a type that take a context.
func blockingMethods(object any) (names []string) {
	for method := range reflect.TypeOf(object).Methods() {
		if slices.Contains(slices.Collect(method.Type.Ins()), reflect.TypeFor[context.Context]()) {
			names = append(names, method.Name)
		}
	}
	return names
}

// invoke calls a method. Each parameter gets the first argument that fits and is still unused, or else its
// zero value. A parameter that takes anything gets nil.
func invoke(object any, name string, arguments []any) []reflect.Value {
	method := reflect.ValueOf(object).MethodByName(name)
	var in []reflect.Value
	for parameter := range method.Type().Ins() {
		fits := func(argument any) bool { return reflect.TypeOf(argument).AssignableTo(parameter) }
		i := slices.IndexFunc(arguments, fits)
		if i < 0 || parameter == reflect.TypeFor[any]() {
			in = append(in, reflect.Zero(parameter))
			continue
		}
		in = append(in, reflect.ValueOf(arguments[i]))
		arguments = slices.Delete(arguments, i, i+1)
	}
	return method.Call(in)
}

// finish returns the error of a call. It first waits for what the results have only begun.
func (tr *trial) finish(results []reflect.Value) error {
	first, last := results[0], results[len(results)-1]
	if err, failed := reflect.TypeAssert[error](last); failed {
		return err
	}
	switch result := first.Interface().(type) {
	case *http.Response:
		defer result.Body.Close()
		_, err := io.Copy(io.Discard, result.Body)
		return err
	case *client.Stream:
		return tr.stream(result)
	case net.Conn:
		return result.Close()
	}
	if first.Kind() != reflect.Func {
		return nil
	}
	if !first.Type().CanSeq2() {
		return tr.finish(first.Call(nil))
	}
	for _, second := range first.Seq2() {
		if err, failed := reflect.TypeAssert[error](second); failed {
			return err
		}
	}
	return nil
}

// stream sends the mark, and waits for its answer.
func (tr *trial) stream(s *client.Stream) error {
	defer s.Close()
	if err := s.Send(1, []byte(tr.mark)); err != nil {
		return err
	}
	if err := s.CloseSend(); err != nil {
		return err
	}
	_, err := s.Receive()
	return err
}
