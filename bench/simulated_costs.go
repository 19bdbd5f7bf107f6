package bench

import (
	"reflect"
	"strings"
	"time"

	"paxon/bench/internal/model"
	"paxon/node"
)

// costsFile has the text that a file gives for each cost, by its key. A file of settings cannot have a time
// of 0 in any other way.
type costsFile struct{ texts map[string]string }

// UnmarshalYAML reads a struct that has a string in the place of each cost.
func (f *costsFile) UnmarshalYAML(read func(into any) error) error {
	var fields []reflect.StructField
	for field := range reflect.TypeFor[model.Costs]().Fields() {
		field.Type = reflect.TypeFor[string]()
		fields = append(fields, field)
	}
	given := reflect.New(reflect.StructOf(fields))
	err := read(given.Interface())
	f.texts = map[string]string{}
	for field, text := range given.Elem().Fields() {
		f.texts[field.Tag.Get("yaml")] = text.String()
	}
	return err
}

// Check implements the interface of node.ReadFile.
func (f costsFile) Check() error {
	_, err := f.costs()
	return err
}

// costs returns the defaults, with the costs of the file in their place. The bound of a second keeps sums of
// costs from an overflow.
func (f costsFile) costs() (costs model.Costs, err error) {
	costs = model.Default()
	costs.Each(func(key string, cost *time.Duration) {
		text := f.texts[key]
		if text == "" || err != nil {
			return
		}
		*cost, err = time.ParseDuration(strings.ReplaceAll(text, " ", ""))
		if err != nil || *cost < 0 || *cost > time.Second {
			err = &node.ConfigError{Key: key, Came: text, Expected: "a time with its unit, from 0s to 1s"}
		}
	})
	return costs, err
}

// readCosts returns the default costs, with those of a file in their place unless the path is "".
func readCosts(path string) (model.Costs, error) {
	if path == "" {
		return model.Default(), nil
	}
	file, err := node.ReadFile[costsFile](path, "a file of costs")
	if err != nil {
		return model.Costs{}, err
	}
	return file.costs()
}
