package sim

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// An Intervention takes some hundred bytes, and three bytes of a file can ask for one. So the interventions
// of a file are counted first, and then decoded and checked one by one.
const (
	mostInterventions = 1 << 20 // As many lines of 64 bytes as a file has room for.
	mostElements      = 1 << 16 // Of the fields and the lists of one intervention together.
)

// readInterventions decodes the list of a schedule's file. It stops after one that Valid will refuse,
// whatever follows it. The list is a part of text, which is valid JSON.
func (s Schedule) readInterventions(text []byte, list json.RawMessage) ([]Intervention, error) {
	if len(list) == 0 || string(list) == "null" {
		return nil, nil
	}
	located := func(err error, offset int64) error {
		if mismatch, is := errors.AsType[*json.UnmarshalTypeError](err); is {
			mismatch.Offset += offset + int64(bytes.Index(text, list))
		}
		return at(text, err)
	}
	if list[0] != '[' {
		return nil, located(json.Unmarshal(list, new([]jsonIntervention)), 0)
	}
	count, err := countInterventions(list)
	if err != nil {
		return nil, err
	}
	if s.Disks > 0 {
		s.Disks = mostScheduled // A later edit may add disks.
	}
	s.Processes += s.Spares
	decoder := json.NewDecoder(bytes.NewReader(list))
	decoder.DisallowUnknownFields()
	_, _ = decoder.Token() // It is the bracket.
	var all []Intervention
	for decoder.More() {
		var j jsonIntervention
		offset := decoder.InputOffset() + int64(min(len(all), 1)) // After the comma.
		if err := decoder.Decode(&j); err != nil {
			return nil, located(err, offset)
		}
		if len(all) == cap(all) && len(all) > 0 { // Append would copy a long list more often.
			all = append(make([]Intervention, 0, min(8*len(all), count)), all...)
		}
		all = append(all, j.intervention())
		if s.validIntervention(all[len(all)-1]) != nil {
			break
		}
	}
	return all, nil //nolint:nilerr // Valid reports the last intervention, with its number.
}

// countInterventions returns the length of a valid list in JSON, or 1 if it is empty. It allocates nothing.
func countInterventions(list []byte) (count int, _ error) {
	depth, elements, quoted := 0, 0, false
	for i := 0; i < len(list); i++ {
		switch c := list[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			depth--
		case c == ',' && depth == 1:
			count, elements = count+1, 0
		case c == ',':
			if elements++; elements >= mostElements {
				return 0, fmt.Errorf("intervention %d has more than %d values: expected fewer: split it",
					count+1, mostElements)
			}
		}
	}
	if count++; count > mostInterventions {
		return 0, fmt.Errorf("%d interventions: expected at most %d: shorten the run",
			count, mostInterventions)
	}
	return count, nil
}
