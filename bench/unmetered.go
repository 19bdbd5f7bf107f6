package bench

// metered reports whether the system of a point counts its fsyncs and wire bytes. Paxon does, and so does a
// system whose members are Metered.
func (p Point) metered() bool { return p.System == "" || p.Forces.Max > 0 || p.WireBytes.Max > 0 }

// unmeteredLine is a jsonLine without fsyncs and wire bytes. Its nil fields hide those of the Point.
type unmeteredLine struct {
	Point
	Forces      *Spread               `json:"forcesPerMessage,omitempty"`
	WireBytes   *Spread               `json:"wireBytesPerMessage,omitempty"`
	Repetitions []unmeteredRepetition `json:"repetitions"`
	Conditions  Conditions            `json:"conditions"`
}

// unmeteredRepetition hides the same fields of a Repetition.
type unmeteredRepetition struct {
	Repetition
	Forces    *float64 `json:"forcesPerMessage,omitempty"`
	WireBytes *float64 `json:"wireBytesPerMessage,omitempty"`
}

func unmeteredLineOf(p Point, c Conditions) unmeteredLine {
	line := unmeteredLine{Point: p, Conditions: c}
	for _, r := range p.Repetitions {
		line.Repetitions = append(line.Repetitions, unmeteredRepetition{Repetition: r})
	}
	return line
}
